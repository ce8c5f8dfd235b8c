// A run under load goes on past two million events: it can be revisited, edited and recorded.
import type { Page } from "@playwright/test";
import { openPage, type Player, showTab } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const digest = (page: Page) => player(page).evaluate((element: Player) => element.digest);

/** About 2.9 million events. */
const SCENARIO = `protocol retries
nodes 5
latency 1ms..2ms
set rate 5000
set service-time 500us
client c1
end 100s
`;

async function seek(page: Page, timeUs: number) {
  await player(page).evaluate((element: Player, to) => void (element.time = to), timeUs);
  const time = () => player(page).evaluate((element: Player) => element.time);
  await expect.poll(time, { timeout: 120_000 }).toBe(timeUs);
}

async function open(page: Page) {
  await openPage(page);
  await player(page).evaluate((element: Player, it) => void (element.scenario = it), SCENARIO);
}

test("a long run plays to its end, and can be revisited and edited @long", async ({ page }) => {
  await open(page);
  await seek(page, 80_000_000);
  const before = await digest(page);
  await seek(page, 100_000_000);
  expect(await player(page).evaluate((element: Player) => element.ended)).toBe(true);
  const atEnd = await digest(page);
  await seek(page, 1_000_000);
  await seek(page, 80_000_000);
  expect(await digest(page)).toBe(before);

  await player(page).evaluate((element: Player) => element.apply("crash n2"));
  await seek(page, 100_000_000);
  expect(await digest(page)).not.toBe(atEnd);
  await seek(page, 80_000_000);
  expect(await digest(page)).toBe(before);

  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("space-time");
  await page.keyboard.press("Enter");
  await expect(page.locator(".spacetime-said")).toContainText("This run is long");
  await page.locator(".spacetime-field canvas").press("Enter");
  await expect(page.locator(".spacetime-said")).toContainText(/at 79\.9\d+ s/);
});

test("the recording of a long run shows its measurements @long", async ({ page }) => {
  await open(page);
  await seek(page, 100_000_000);
  const readings = async () => {
    await showTab(page, "checks");
    const details = page.locator("details.counters");
    if ((await details.getAttribute("open")) === null) await details.locator("summary").click();
    await expect(details).toContainText("Since the start");
    return details.locator("dd").allTextContents();
  };
  const live = await readings();

  const download = page.waitForEvent("download", { timeout: 120_000 });
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("as a recording");
  await page.keyboard.press("Enter");
  const file = await (await download).path();

  const chooser = page.waitForEvent("filechooser");
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("open a recording");
  await page.keyboard.press("Enter");
  await (await chooser).setFiles(file);
  await expect(page.locator(".made-of")).toContainText("recorded");
  await seek(page, 100_000_000);
  await expect.poll(readings).toEqual(live);
});

// Systems under load: controls for live parameters, measurements and traces.
import type { Page } from "@playwright/test";
import { axeViolations, inPlayer } from "./accessibility.js";
import { openPage, PHONE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);
const time = (page: Page) => player(page).evaluate((element: Player) => element.time);
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const seek = (page: Page, timeUs: number) =>
  player(page).evaluate((element: Player, to) => void (element.time = to), timeUs);

const BALANCER = `protocol balancer
nodes 3
latency 1ms
set rate 50
set arrivals even
client c1
end 600s
`;

const SHOP = `protocol shop
latency 1ms
set sample-percent 100
client c1
end 10s
`;

async function openAt(page: Page, text: string, timeUs: number) {
  await openPage(page);
  await player(page).evaluate((element: Player, it) => void (element.scenario = it), text);
  await seek(page, timeUs);
  await expect.poll(() => time(page)).toBe(timeUs);
}

test("a control shows the value at the cursor and writes a line", async ({ page }) => {
  await openAt(page, BALANCER, 1_999_999);
  await button(page, "Change parameters").click();
  const rate = page.getByRole("slider", { name: "rate", exact: true });
  await expect(rate).toHaveAttribute("aria-valuetext", "50");
  await rate.press("ArrowRight");
  await expect.poll(() => scenario(page)).toContain("at 2s set rate 60\n");

  await page.getByRole("combobox", { name: "Apply changes to" }).selectOption("n2");
  const serviceTime = page.getByRole("spinbutton", { name: /^service-time/ });
  await serviceTime.fill("5");
  await serviceTime.press("Enter");
  await expect.poll(() => scenario(page)).toMatch(/set n2 service-time 5ms\n/);

  await seek(page, 4_000_000);
  await expect(page.locator(".settings .readings")).toContainText(/Load\s*60\/s/);
  await seek(page, 1_000_000);
  await expect(rate).toHaveAttribute("aria-valuetext", "50");
  await expect(serviceTime).toHaveValue("40");
});

test("Change parameters opens the settings, including those that are fixed during a run @long", async ({
  page,
}) => {
  await openAt(page, "protocol sharding\nend 10s\n", 999_999);
  await button(page, "Change parameters").click();
  const settings = page.getByRole("tabpanel", { name: "Settings" });
  await expect(button(page, "From now on")).toBeFocused();
  await expect(page.getByRole("tab", { name: "Controls" })).toHaveCount(0);
  await settings.getByRole("combobox", { name: "placement" }).selectOption("modulo");
  await expect.poll(() => scenario(page)).toMatch(/^set placement modulo$/m);
  await expect(settings.getByRole("slider").first()).toBeVisible();
  await button(page, "For the whole run").click();
  await expect(settings.getByRole("slider")).toHaveCount(0);
  await expect(settings.getByRole("combobox", { name: "placement" })).toHaveValue("modulo");
});

test("a traced request is shown as collected and as it happened", async ({ page }) => {
  await openAt(page, SHOP, 2_000_000);
  await button(page, "Traces").click();
  const request = page
    .getByRole("list", { name: /Traced requests/ })
    .getByRole("button")
    .last();
  await request.click();
  await expect(request).toHaveAttribute("aria-pressed", "true");
  const name = await request.locator("strong").innerText();
  const waterfalls = page.getByRole("region", { name: `Spans of ${name}` }).getByRole("img");
  await expect(waterfalls).toHaveCount(2);
  await expect(waterfalls.first()).toHaveAccessibleName(/^What the collector shows.*starts at/);
  await expect(waterfalls.last()).toHaveAccessibleName(
    new RegExp(`^What really happened, ${name}`),
  );
});

test("on a phone the run plays on in real time behind the controls @long", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openAt(page, BALANCER, 1_000_000);
  await player(page).evaluate((element: Player) => element.play());
  await button(page, "Change parameters").click();
  await page
    .getByRole("dialog")
    .getByRole("combobox", { name: "policy" })
    .selectOption("two-choices");
  await expect.poll(() => scenario(page)).toContain("set policy two-choices\n");
  // At the pace for single messages, this would take minutes.
  const changedUs = await time(page);
  await expect.poll(() => time(page)).toBeGreaterThan(changedUs + 1_000_000);
  await player(page).evaluate((element: Player) => element.pause());
  expect(await axeViolations(page, inPlayer("dialog"))).toEqual([]);
});

test("traces are accessible, and measurements replace the counters @long", async ({ page }) => {
  await openAt(page, SHOP, 2_000_000);
  await button(page, "Traces").click();
  await expect(page.locator(".waterfalls svg")).toHaveCount(2);
  expect(await axeViolations(page, inPlayer("dialog"))).toEqual([]);
  await page.keyboard.press("Escape");
  // Live parameters are not commands.
  await expect(button(page, "Commands")).toHaveCount(0);
  await page.getByRole("tab", { name: "Checks" }).click();
  await page.getByText("Measurements", { exact: true }).click();
  await expect(page.locator(".counters")).toContainText(/Success rate\s*\d+%/);
});

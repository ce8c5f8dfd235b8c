// A new visitor's first minutes: the home page, and the first two lessons.
import type { Page } from "@playwright/test";
import { openPage, type Player, WIDE } from "./player.js";
import { expect, test } from "./test.js";

const SHORT_PHONE = { width: 390, height: 664 };
const player = (page: Page) => page.locator("happens-before");
const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const caption = (page: Page) => page.locator(".caption");
const mark = (page: Page, choice: string) => page.locator(`.choice-mark[title="${choice}"]`);

async function openHome(page: Page) {
  await openPage(page, "./");
  await player(page).evaluate((it: Player & { clock: { paceUs: number } }) => {
    it.clock.paceUs = 400_000;
  });
}

test("the home page breaks and heals by itself, and that is not the visitor's work @main", async ({
  page,
}) => {
  await openHome(page);
  for (const words of [/has crashed/, /is the new leader/, /is back/, /has crashed/])
    await expect(caption(page)).toHaveText(words, { timeout: 20_000 });
  await expect(button(page, /^Pause$/)).toBeVisible();
  expect(await page.evaluate(() => [location.hash, history.state])).toEqual(["", null]);
});

test("after the visitor's crash the buttons stay in place, and nothing else is broken", async ({
  page,
}) => {
  await page.setViewportSize(WIDE);
  await openPage(page, "./");
  const places = () =>
    page
      .locator(".actions .button")
      .evaluateAll((all) => all.map((it) => it.getBoundingClientRect().x));
  const before = await places();
  await expect(page.locator(".filled:visible")).toHaveText(["Crash the leader"]);
  await button(page, "Crash the leader").click();
  await page.mouse.move(0, 0);
  await expect(page.locator(".actions .button")).toHaveText([/Crash/, /Restart/]);
  expect(await places()).toEqual(before);
  await player(page).evaluate((it: Player) => (it.time = 4_000_000));
  await expect
    .poll(() => player(page).evaluate((it: Player) => it.time))
    .toBeGreaterThan(4_030_000);
  const scenario = await player(page).evaluate((it: Player) => it.scenario);
  expect(scenario.match(/^at \S+ (?:crash|restart)/gm)).toHaveLength(1);
});

test("leaders can be crashed until no majority is left, and the page says why the bank has stopped", async ({
  page,
}) => {
  await page.setViewportSize(SHORT_PHONE);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, "./");
  await expect(page.locator(".ring")).toContainText("$50");
  const wait = () => player(page).evaluate((it: Player) => void (it.time += 1_500_000));
  for (let crashed = 0; crashed < 3; crashed += 1) {
    await expect(caption(page)).not.toContainText("has stopped");
    await button(page, "Crash the leader").click();
    if (crashed < 2) await expect(button(page, "Crash the leader")).toBeDisabled();
    await wait();
  }
  await expect(caption(page)).toHaveText("With 3 of 5 servers down, the bank has stopped.");
  await expect(page.getByRole("link", { name: "Start the course" })).toBeVisible();
  await button(page, /^Restart [A-Z][a-z]+$/).click();
  await wait();
  await expect(button(page, "Crash the leader")).toBeEnabled();
});

test("with reduced motion the home page waits to be started @long", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, "./");
  await expect(button(page, /^Play$/)).toBeVisible();
  await expect(caption(page)).toContainText("Five servers keep");
});

test("on a phone, the first choice comes after one tap, and is also in the picture @main", async ({
  page,
}) => {
  await page.setViewportSize(SHORT_PHONE);
  await openPage(page, "./");
  await expect(page.locator(".ring text", { hasText: "Cork" }).last()).toBeInViewport({ ratio: 1 });
  await page.getByRole("link", { name: "Start the course" }).click();
  await expect(page).toHaveURL(/#route\/essentials\/no-reply$/);
  await expect(page.locator(".ring")).toContainText("Charged $20");
  await button(page, "Continue").click();
  await expect(page.locator(".choice-mark")).toHaveText(["A", "B", "C"]);
  await mark(page, "Lose the reply").click();
  await expect(page.locator(".ring")).toContainText("Charged $40");
  await expect(page.locator(".card-body")).toContainText("You were charged twice.");

  // A returning visitor goes on where they were.
  await page.locator(".card-body ~ .reading-buttons a.primary").click();
  await expect(page.locator(".card-body")).not.toContainText("You were charged twice.");
  await page.goto("./#start");
  await expect(page).toHaveURL(/#route\/essentials\/no-reply\/2$/);
});

test("the second lesson cures the same payment with a key @long", async ({ page }) => {
  await openPage(page, "./#route/essentials/idempotency");
  await button(page, "Continue").click();
  await button(page, "Send the same ID with every try").click();
  await expect(page.locator(".ring")).toContainText("after 2 tries");
  await expect(page.locator(".ring")).toContainText("Charged $20");
});

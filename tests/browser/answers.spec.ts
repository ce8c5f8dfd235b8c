// Where an answer to a lesson's task stops, and what the reader sees there.
import type { Page } from "@playwright/test";
import { openPage, PHONE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const time = (page: Page) => player(page).evaluate((it: Player) => it.time);
const apply = (page: Page, action: string) =>
  player(page).evaluate((element: Player, it) => element.apply(it), action);

async function openTask(page: Page, address: string) {
  await openPage(page, address);
  await expect(async () => {
    if (!(await page.locator(".choice").first().isVisible()))
      await button(page, /^(Skip|Continue)$/).click();
    await expect(page.locator(".choice").first()).toBeVisible({ timeout: 100 });
  }).toPass({ intervals: [0] });
}

test("on a phone, an answer stops at its moment @long", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openTask(page, "./#course/cap/3");
  await button(page, "Crash n1 during the partition").click();
  await expect(page.locator(".miss:visible")).toContainText("n1 was in the minority");
  await button(page, "Crash n5 during the partition").click();
  await expect(page.locator(".task.done:visible")).toContainText(
    "neither client can reach a majority",
  );
  await expect.poll(() => time(page)).toBe(1_150_000);
  await expect(page.locator(".ring")).not.toContainText("has a quorum");

  // The reader can play on, and gets no summary at the end.
  await player(page).evaluate((it: Player) => void (it.time = 60e6));
  await expect(page.locator(".caption")).not.toContainText(/^Crash n5|run ends|is down/);
});

test("on a phone, a prediction is played before it is judged, in a picture that keeps its height", async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  const height = async () => (await page.locator(".picture").boundingBox())?.height;
  const card = page.locator(".card-body");
  await openPage(page, "./#route/essentials/primary-backup/2");
  const first = await height();
  await button(page, "Continue").click();
  await button(page, /^\$120$/).click();
  await expect(button(page, "Skip to the result")).toBeVisible();
  await expect(card).not.toContainText(/Not quite|Your deposit is gone/);
  await expect(page.locator(".ring")).not.toContainText("balance $20");
  await button(page, "Skip to the result").click();
  await expect(page.locator(".ring")).toContainText("balance $20");
  await expect(card.getByText("Your deposit is gone")).toBeInViewport({ ratio: 1 });
  expect(await height()).toBe(first);

  await button(page, "Continue").click();
  await card.getByRole("slider").press("End");
  await expect(card.getByText("Riga has your deposit")).toBeInViewport({ ratio: 0.95 });
  expect(await height()).toBe(first);
  // The earlier question gets its own picture back.
  await button(page, /^Back$/).click();
  await expect(page.locator(".ring")).toContainText("Your deposit is lost");
});

test("the tick comes while the answer is still playing, and the explanation at its moment @long", async ({
  page,
}) => {
  await openTask(page, "./#course/cap/3");
  await button(page, "Crash n5 during the partition").click();
  await expect(page.locator(".task.done:visible")).toBeVisible();
  expect(await time(page)).toBeLessThan(1_000_000);
  await expect(page.locator(".task.done:visible")).not.toContainText("neither client");
  await expect(page.locator(".caption")).toHaveText("Crash n5 during the partition");
  await expect(button(page, /^Pause$/)).toBeVisible();
  await expect.poll(() => time(page), { timeout: 20_000 }).toBe(1_150_000);
  await expect(button(page, /^Play$/)).toBeVisible();
  await expect(page.locator(".task.done:visible")).toContainText("neither client");
});

test("an action of the reader's own solves the task, or else plays without a verdict", async ({
  page,
}) => {
  await openTask(page, "./#course/cap/3");
  await apply(page, "pause c1");
  await expect(page.locator(".miss:visible")).toContainText("your own experiment");
  await expect.poll(() => time(page)).toBeGreaterThan(560_000);
  await button(page, "Back to the task").click();
  await expect(page.locator(".miss:visible")).toHaveCount(0);
  await apply(page, "pause n4");
  await expect(page.locator(".task.done:visible")).toBeVisible();
});

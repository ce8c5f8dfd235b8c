// "How it happened": each step seeks to its time, in the page and in the widget, and no control
// covers the picture.
import type { Page } from "@playwright/test";
import { CATALOGUE } from "../../scripts/lib/engine.mjs";
import { chooseFromMore, openPage, PHONE, type Player, share, WIDE } from "./player.js";
import { openHost, tagOf, timeOf } from "./tag.js";
import { expect, test } from "./test.js";

const VIOLATION_US = 400_000;
const textOf = (name: string) => CATALOGUE.find((entry) => entry.name === name)?.text ?? "";
const seek = (page: Page, timeUs: number) =>
  tagOf(page).evaluate((player: Player & { pause(): void }, to) => {
    player.pause();
    player.time = to;
  }, timeUs);

async function openAt(page: Page, name: string, timeUs: number) {
  await openPage(page, `./#${name}`);
  await seek(page, timeUs);
}

for (const [name, viewport] of [
  ["a laptop", WIDE],
  ["a phone", PHONE],
] as const) {
  test(`on ${name} a step seeks to its time, and the steps stay visible`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openAt(page, "ack-before-work", VIOLATION_US);
    const bug = page.getByRole("button", { name: /^Step \d, at 162 ms: .*acknowledges m1/ });
    await bug.click();
    await expect.poll(() => timeOf(page)).toBe(162_000);
    await page.getByRole("button", { name: /^The violation, at 400 ms/ }).press("Enter");
    await expect.poll(() => timeOf(page)).toBe(VIOLATION_US);
    await seek(page, 0);
    await expect(bug).toHaveCount(0);
  });
}

test("the steps do not outlive a change of the scenario", async ({ page }) => {
  await openAt(page, "ack-before-work", VIOLATION_US);
  const bug = page.getByRole("button", { name: /^Step \d, at 162 ms: .*acknowledges m1/ });
  await bug.click();
  await page.locator("[data-node=n2]").press("Enter");
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await expect(bug).toHaveCount(0);
});

test("the widget has the steps too", async ({ page }) => {
  const text = textOf("ack-before-work").replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  await openHost(page, `<happens-before at="400ms"><pre>${text}</pre></happens-before>`);
  await page.getByRole("button", { name: /^Step \d, at 162 ms: .*acknowledges m1/ }).click();
  await expect.poll(() => timeOf(page)).toBe(162_000);
});

test("heartbeats are drawn on request", async ({ page }) => {
  await openAt(page, "partitions-by-key", 1_127_000);
  const dots = page.locator(".hb-routine");
  await expect(page.locator("[data-node=n2]")).toBeVisible();
  await expect(dots).toHaveCount(0);
  await chooseFromMore(page, "Show heartbeats");
  await expect(dots).not.toHaveCount(0);
  await expect(page.locator(".ring [data-key=key]")).toContainText("heartbeat");
});

for (const [name, timeMs] of share([
  ["coordinated-omission", 5_500],
  ["breaker-slow-calls", 5_045],
  ["errors-look-fast", 6_000],
  ["write-predicate", 525],
] as const)) {
  test(`the long caption of ${name} ends above the picture`, async ({ page }) => {
    await page.setViewportSize(WIDE);
    await openAt(page, name, timeMs * 1_000);
    const overlap = async () => {
      const [under, picture] = await Promise.all(
        [".under", ".picture"].map((selector) => page.locator(selector).boundingBox()),
      );
      return (under?.y ?? Infinity) + (under?.height ?? 0) - (picture?.y ?? 0);
    };
    await expect.poll(overlap).toBeLessThanOrEqual(0);
  });
}

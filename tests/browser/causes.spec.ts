// "How it happened" and the sequence view, in the page and in the widget. No control covers the picture.
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { CATALOGUE } from "../../scripts/lib/engine.mjs";
import { axeViolations } from "./accessibility.js";
import { chooseFromMore, openPage, PHONE, type Player, variants, WIDE } from "./player.js";
import { openHost, RAFT, tagOf, timeOf } from "./tag.js";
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

const row = (page: Page, name: RegExp) =>
  page.getByRole("group", { name: /^The rows/ }).getByRole("button", { name });
const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const details = (page: Page) => page.getByRole("region", { name: /^Details/ });
const BUG = /^Step \d, at 162 ms: .*acknowledges m1/;
const STALE_READ = readFileSync("tests/faults/files/own-stale-read.hb", "utf8");
const inTag = (attributes: string, text: string) =>
  `<happens-before ${attributes}><pre>${text.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</pre></happens-before>`;

for (const [name, viewport] of variants([
  ["a laptop", WIDE],
  ["a phone", PHONE],
] as const)) {
  test(`on ${name} the steps open the sequence, which moves the clock and keeps its headline`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await openAt(page, "ack-before-work", VIOLATION_US);
    await button(page, /^How it happened/).click();
    await row(page, BUG).click();
    await expect.poll(() => timeOf(page)).toBe(162_000);
    await expect(page.locator(".caption")).toContainText("Violated");
    await expect(details(page)).toContainText("What changed");
    await button(page, "Next ›").click();
    await expect.poll(() => timeOf(page)).toBe(192_000);
    await row(page, /^Step \d, at 192 ms/).press("End");
    await expect.poll(() => timeOf(page)).toBe(VIOLATION_US);
    expect(await axeViolations(page)).toEqual([]);
    await button(page, "Back to the stage").click();
    await expect(button(page, /^How it happened/)).toBeVisible();
  });
}

test("the steps do not outlive a change of the scenario @long", async ({ page }) => {
  await openAt(page, "ack-before-work", VIOLATION_US);
  await button(page, /^Step \d: .*acknowledges m1.* At 162 ms\.$/).click();
  await expect.poll(() => timeOf(page)).toBe(162_000);
  await button(page, /^Crash/)
    .first()
    .click();
  await expect(row(page, BUG)).toHaveCount(0);
  await expect(page.locator(".caption")).not.toContainText("Violated");
});

test("the sequence leads when a user's program fails, and is a debugger", async ({ page }) => {
  await openPage(page, "./#own-node");
  await tagOf(page).evaluate((player: Player, text) => {
    player.scenario = text;
    player.time = 3_500_000;
  }, STALE_READ);
  await row(page, /“copy” to n2 has not arrived/).click();
  await expect(details(page)).toContainText(/On its way to n2: copy.*key\s*0.*value\s*3/s);

  const rows = await row(page, /./).count();
  await row(page, /^Open: \d{3} messages/).click();
  await expect.poll(() => row(page, /./).count()).toBeGreaterThan(rows + 20);

  await page.getByRole("searchbox", { name: /^Find/ }).fill("copy");
  await expect(row(page, /receives “read/)).toHaveCount(0);
  await row(page, /n2 receives “copy value=3”/)
    .first()
    .click();
  await expect(details(page)).toContainText(/What changed\s*0\s*– → 3/);
  await page.getByRole("searchbox", { name: /^Find/ }).fill("<b>");
  await expect(page.getByText("No row has “<b>”.")).toBeVisible();
});

test("in the widget the steps open the sequence in place of the stage", async ({ page }) => {
  await openHost(page, inTag('at="400ms"', textOf("ack-before-work")));
  await expect(page.locator("happens-before .ring")).not.toContainText("How it happened");
  await button(page, /^Why\?$/).click();
  await row(page, BUG).click();
  await expect.poll(() => timeOf(page)).toBe(162_000);
  await button(page, "Back to the picture").click();
  await expect(page.locator("happens-before .ring")).toBeVisible();
});

test("a tag can show the sequence of a run without a violation @long", async ({ page }) => {
  const complaints = await openHost(page, inTag('view="sequence" at="1s"', RAFT));
  await expect(row(page, /receives “RequestVote”/).first()).toBeAttached();
  await expect(row(page, /^Step/)).toHaveCount(0);
  expect(complaints).toEqual([]);
});

test("heartbeats are drawn on request", async ({ page }) => {
  await openAt(page, "partitions-by-key", 1_127_000);
  const dots = page.locator(".ring .hb-routine");
  await expect(page.locator("[data-node=n2]")).toBeVisible();
  await expect(dots).toHaveCount(0);
  await chooseFromMore(page, "Show heartbeats");
  await expect(dots).not.toHaveCount(0);
  await expect(page.locator(".ring [data-key=key]")).toContainText("heartbeat");
});

for (const [name, timeMs] of [
  ["coordinated-omission", 5_500],
  ["breaker-slow-calls", 5_045],
  ["errors-look-fast", 6_000],
  ["write-predicate", 525],
] as const) {
  test(`the long caption of ${name} ends above the picture @long`, async ({ page }) => {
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

// Comparing a run side by side with the same faults under another protocol or bug, and a run's
// costs over time as charts and as a table.
import type { Page } from "@playwright/test";
import { openPage, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before:not(.twin)");
const twin = (page: Page) => page.locator("happens-before.twin");
const timeOf = (element: Player) => element.time;

async function openAt(page: Page, timeUs: number) {
  await openPage(page);
  await player(page).evaluate((element: Player & { pause(): void }, time) => {
    element.pause();
    element.time = time;
  }, timeUs);
}

async function command(page: Page, words: string) {
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill(words);
  await page.keyboard.press("Enter");
}

test("a fault that is added side by side reaches both runs", async ({ page }) => {
  await openAt(page, 500_000);
  await command(page, "same faults");
  await page.getByRole("button", { name: "Side by side with Primary-backup" }).click();
  const text = () => twin(page).evaluate((element: Player) => element.scenario);
  await expect.poll(text).toContain("protocol primary-backup");
  await command(page, "crash n4");
  await expect.poll(text).toMatch(/protocol primary-backup.*crash n4/s);
});

test("another protocol plays in sync beside the run, and their divergence is reported @main", async ({
  page,
}) => {
  await openAt(page, 1_300_000);
  await command(page, "same faults");
  await page.getByRole("button", { name: "Side by side with Primary-backup" }).click();
  const beside = page.getByRole("region", { name: "Side by side: Primary-backup" });
  await expect(beside.getByRole("status")).toContainText(
    /The runs diverge at\s+\d\.\d{3} s\. In this run:.+In Primary-backup:\s+c1 /s,
  );
  await expect(beside).toContainText("checks pass");
  expect(await twin(page).evaluate(timeOf)).toBe(1_300_000);
  // Both runs have the same size, their logs, and their checks in view.
  const pictures = await page.locator(".picture").all();
  const [own, other] = await Promise.all(pictures.map((picture) => picture.boundingBox()));
  for (const side of ["y", "width"] as const)
    expect(other?.[side], side).toBeCloseTo(own?.[side] ?? 0, -1);
  // A figure that is taller than its container scrolls within it.
  const room = await page.locator(".twin-box").boundingBox();
  expect((room?.y ?? 0) + (room?.height ?? 0)).toBeCloseTo((own?.y ?? 0) + (own?.height ?? 0), -1);
  const entries = twin(page).locator(".picture").getByText("x = 3");
  await expect(entries).toHaveCount(5);
  await expect(entries.first()).toBeInViewport({ ratio: 0.99 });
  await entries.last().scrollIntoViewIfNeeded();
  await expect(entries.last()).toBeInViewport();
  for (const name of ["Checks: This run: Raft", "Checks: Primary-backup"])
    await expect(beside.getByRole("list", { name }).locator("li").last()).toBeInViewport({
      ratio: 1,
    });
  expect(await player(page).evaluate((element: Player) => element.scenario)).toContain(
    "protocol raft",
  );
  await page.keyboard.press("Home");
  await expect.poll(() => twin(page).evaluate(timeOf)).toBe(0);

  // One click seeks to where the runs diverge.
  await beside.getByRole("status").getByRole("button").click();
  const parted = await player(page).evaluate(timeOf);
  expect(parted).toBeGreaterThan(0);
  await expect.poll(() => twin(page).evaluate(timeOf)).toBe(parted);
  await beside.getByRole("button", { name: "Close" }).click();
  await expect(twin(page)).toHaveCount(0);
});

test("the same protocol with a bug plays beside the run", async ({ page }) => {
  await openAt(page, 600_000);
  await command(page, "same faults");
  const dialog = page.getByRole("dialog", { name: "Compare" });
  await dialog.getByLabel("Bug").selectOption("forget-vote");
  await dialog.getByRole("button", { name: "Side by side", exact: true }).click();
  await expect(page.getByRole("region", { name: "Side by side: With forget-vote" })).toBeVisible();
  await expect
    .poll(() => twin(page).evaluate((element: Player) => element.scenario))
    .toContain("protocol raft with bug forget-vote");
});

test("a run's costs are charted over time and listed in a table", async ({ page }) => {
  await openAt(page, 1_000_000);
  await command(page, "costs over time");
  const panel = page.getByRole("complementary", { name: "Scenario and checks" });
  const messages = panel.getByRole("img", {
    name: /^Messages between servers: \d+ up to 1\.000 s/,
  });
  await expect(messages).toBeVisible();
  for (const name of [/^Bytes/, /^Operations completed/, /^Time unavailable/])
    await expect(panel.getByRole("img", { name })).toHaveCount(1);
  await panel.getByText("Show as a table").click();
  const last = panel.getByRole("table").getByRole("row").last();
  await expect(last.getByRole("rowheader")).toHaveText(/^0\.\d{3} s$|^1\.000 s$/);
  const cells = await last.getByRole("cell").allTextContents();
  expect(Number(cells[0])).toBeGreaterThan(0);
  // The charts end at the cursor.
  await player(page).evaluate((element: Player) => (element.time = 200_000));
  await expect(panel.getByRole("img", { name: /^Messages .* up to 0\.200 s/ })).toBeVisible();
});

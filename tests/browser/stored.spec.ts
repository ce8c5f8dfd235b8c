// The links, recordings and browser storage in tests/stored open in the page.
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { openPage, type Player } from "./player.js";
import { expect, test } from "./test.js";

const stored = (path: string) => readFileSync(`tests/stored/${path}`, "utf8");
const player = (page: Page) => page.locator("happens-before");
const scenarioIn = (page: Page) => player(page).evaluate((element: Player) => element.scenario);
const openLink = (page: Page, path: string) => openPage(page, `./${stored(path).trim()}`);

/** Fills the browser's storage from stored files. */
async function restore(page: Page, ...paths: string[]): Promise<void> {
  const entries = paths.flatMap((path) => Object.entries<string>(JSON.parse(stored(path))));
  await page.addInitScript((all) => {
    for (const [key, value] of all) localStorage.setItem(key, value);
  }, entries);
}

/** Opens a stored recording, and expects its final state to match its last line. */
async function playRecording(page: Page, path: string): Promise<void> {
  const recording = stored(path);
  const { end, digest } = JSON.parse(recording.trim().split("\n").at(-1) ?? "");
  const shown = await player(page).evaluate(
    async (element: Player & { openFile(file: File): Promise<void> }, content) => {
      await element.openFile(new File([content], "stored.jsonl"));
      element.time = Infinity;
      return { time: element.time, ended: element.ended, digest: element.digest };
    },
    recording,
  );
  expect(shown, path).toEqual({ time: end, ended: true, digest });
  await expect(page.locator(".made-of")).toContainText("recorded");
}

test("a stored link opens at its instant, and the stored recordings play", async ({ page }) => {
  await openLink(page, "link-1/basic.txt");
  expect(await scenarioIn(page)).toContain('scenario "Random run 0"');
  expect(await player(page).evaluate((element: Player) => element.time)).toBe(292_017);

  await playRecording(page, "recording-1/basic.jsonl");
  expect(await scenarioIn(page)).toBe(stored("scenario-1/basic.hb"));
  for (const [path, panel] of [
    ["recording-1/diagram-of-chord.jsonl", "Finger table of node"],
    ["recording-1/diagram-of-transactions.jsonl", "Write skew (G2-item)"],
    ["recording-1/points.jsonl", "fans"],
    ["recording-1/harness-violation.jsonl", "m1"],
  ] as const) {
    await playRecording(page, path);
    await expect(page.locator(".stage")).toContainText(panel);
  }
  await playRecording(page, "recording-1/harness-steps.jsonl");
  const rows = page.getByRole("group", { name: /^The rows/ });
  await expect(rows.getByRole("button", { name: /^Step \d.*n4 restarts/ })).toBeVisible();
  await playRecording(page, "recording-1/harness-stall.jsonl");
  await expect(player(page)).toContainText("The download ends");
});

test("stored progress keeps its lessons, its playlist and its program", async ({ page }) => {
  await restore(page, "browser-1/progress-and-code.json", "playlist-1/draft.json");

  await page.goto("./#course");
  // The course may have gained lessons.
  await expect(page.locator(".course-state")).toContainText(/\b96 of \d+ done/);

  await page.goto("./#playlist");
  await expect(page.getByRole("textbox", { name: "Title" })).toHaveValue("Week 3");
  await expect(page.getByRole("button", { name: /^Move .* up$/ })).toHaveCount(2);
  await expect(page.getByRole("button", { name: "Move Stored edit up" })).toBeVisible();

  await openPage(page, "./#course/write-a-node");
  await page.getByRole("tab", { name: "Code" }).click();
  const editor = page.getByRole("textbox", { name: "The node's JavaScript" });
  await expect(editor).toContainText("// my saved program");
});

test("a stored link with a program opens, and the program passes", async ({ page }) => {
  await openLink(page, "link-1/program.txt");
  expect(await scenarioIn(page)).toBe(stored("scenario-1/program.hb"));
  await expect(page.getByRole("tabpanel", { name: "Code" })).toBeVisible();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await expect(page.getByRole("region", { name: "Verdict" })).toContainText("Every check holds.");
});

test("a stored link to a playlist opens its first scenario", async ({ page }) => {
  await openLink(page, "playlist-1/link.txt");
  await expect(page.getByRole("heading", { name: "Week 3" })).toBeVisible();
  await expect(page.getByRole("link", { name: "Next: Stored edit" })).toBeVisible();
  expect(await scenarioIn(page)).toContain("crash leader");
});

test("a saved design and a stored link to an assignment open", async ({ page }) => {
  await restore(page, "browser-1/designs-and-review.json");
  await openPage(page, "./#design");
  await expect(page.locator(".saved-design strong")).toHaveText(["My system"]);
  expect(await scenarioIn(page)).toContain("on app read: get cache, else get db, fill cache");

  await page.goto(`./${stored("assignment-1/link.txt").trim()}`);
  await expect(page.getByRole("heading", { name: "Week 3" })).toBeVisible();
  for (const lesson of ["idempotency", "failure-detection", "queues"])
    await expect(page.locator(`a[href$="/${lesson}"]`).first()).toBeVisible();
});

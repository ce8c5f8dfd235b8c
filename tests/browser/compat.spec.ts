// Links, recordings and browser storage from the releases still open.
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { openPage, type Player } from "./player.js";
import { expect, test } from "./test.js";

const stored = (path: string) => readFileSync(`tests/compat/${path}`, "utf8");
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

test("a link of 2084938 opens at its instant, and the stored recordings play", async ({ page }) => {
  await openLink(page, "stored/link.txt");
  expect(await scenarioIn(page)).toContain('scenario "Random run 0"');
  expect(await player(page).evaluate((element: Player) => element.time)).toBe(292_017);

  await playRecording(page, "stored/stored.jsonl");
  expect(await scenarioIn(page)).toBe(stored("stored/stored.hb"));
  for (const [path, panel] of [
    ["stored-5bf15d32/chord-lookup.jsonl", "Finger table of node"],
    ["stored-5bf15d32/write-skew.jsonl", "Write skew (G2-item)"],
    ["stored-23ff923f/design.jsonl", "fans"],
    ["stored-23ff923f/violation.jsonl", "m1"],
  ] as const) {
    await playRecording(page, path);
    await expect(page.locator(".stage")).toContainText(panel);
  }
  await playRecording(page, "stored-605aec2d/library.jsonl");
  const rows = page.getByRole("group", { name: /^The rows/ });
  await expect(rows.getByRole("button", { name: /^Step \d.*n4 restarts/ })).toBeVisible();
  await playRecording(page, "stored-0538a162/stall.jsonl");
  await expect(player(page)).toContainText("The download ends");
});

test("the storage of 5bf15d32 keeps its lessons, its playlist and its program", async ({
  page,
}) => {
  await restore(
    page,
    "stored-5bf15d32/local-storage.json",
    "stored-5bf15d32/playlist-storage.json",
  );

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

test("a link of 5bf15d32 with a program opens, and the program passes", async ({ page }) => {
  await openLink(page, "stored-5bf15d32/link.txt");
  expect(await scenarioIn(page)).toBe(stored("stored-5bf15d32/echo-node.hb"));
  await expect(page.getByRole("tabpanel", { name: "Code" })).toBeVisible();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await expect(page.getByRole("region", { name: "Verdict" })).toContainText("Every check holds.");
});

test("a playlist link of 5bf15d32 opens its first scenario", async ({ page }) => {
  await openLink(page, "stored-5bf15d32/playlist-link.txt");
  await expect(page.getByRole("heading", { name: "Week 3" })).toBeVisible();
  await expect(page.getByRole("link", { name: "Next: Stored edit" })).toBeVisible();
  expect(await scenarioIn(page)).toContain("crash leader");
});

test("the storage of 23ff923f keeps its design, and its assignment's link opens", async ({
  page,
}) => {
  await restore(page, "stored-23ff923f/local-storage.json");
  await openPage(page, "./#design");
  await expect(page.locator(".saved-design strong")).toHaveText(["My system"]);
  expect(await scenarioIn(page)).toContain("on app read: get cache, else get db, fill cache");

  await page.goto(`./${stored("stored-23ff923f/assignment.txt").trim()}`);
  await expect(page.getByRole("heading", { name: "Week 3" })).toBeVisible();
  for (const lesson of ["idempotency", "failure-detection", "queues"])
    await expect(page.locator(`a[href$="/${lesson}"]`).first()).toBeVisible();
});

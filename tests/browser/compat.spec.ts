// Links, recordings and browser storage from the releases still open.
import { readFileSync } from "node:fs";
import { expect, test, type Page } from "@playwright/test";
import { openPage, type Player } from "./player.js";

const stored = (name: string) => readFileSync(`tests/compat/stored/${name}`, "utf8");

test("a stored share link opens its run at its instant", async ({ page }) => {
  await openPage(page, `./${stored("link.txt").trim()}`);
  const { scenario, time } = await page
    .locator("happens-before")
    .evaluate((player: Player) => ({ scenario: player.scenario, time: player.time }));
  expect(scenario).toContain('scenario "Random run 0"');
  expect(time).toBe(292_017);
});

test("a stored recording plays to its end", async ({ page }) => {
  await openPage(page);
  const recording = stored("stored.jsonl");
  const shown = await page
    .locator("happens-before")
    .evaluate(async (player: Player & { openFile(file: File): Promise<void> }, content) => {
      await player.openFile(new File([content], "stored.jsonl"));
      player.time = Infinity;
      return { scenario: player.scenario, ended: player.ended, digest: player.digest };
    }, recording);
  expect(shown).toMatchObject({ scenario: stored("stored.hb"), ended: true });
  expect(recording).toContain(`"digest":"${shown.digest}"`);
  await expect(page.locator(".made-of")).toContainText("recorded");
});

const second = (name: string) => readFileSync(`tests/compat/stored-5bf15d32/${name}`, "utf8");
const player = (page: Page) => page.locator("happens-before");

/** Fills the browser's storage before the page starts. */
async function restoreStorage(page: Page, file: string): Promise<void> {
  const entries: Record<string, string> = JSON.parse(second(file));
  await page.addInitScript((all) => {
    for (const [key, value] of Object.entries(all)) localStorage.setItem(key, value);
  }, entries);
}

for (const [name, panel] of [
  ["chord-lookup.jsonl", "Finger table of node"],
  ["write-skew.jsonl", "Write skew (G2-item)"],
] as const)
  test(`${name} of 5bf15d32 plays to its end, with its diagram`, async ({ page }) => {
    await openPage(page);
    const recording = second(name);
    const { end, digest } = JSON.parse(recording.trim().split("\n").at(-1) ?? "");
    const shown = await player(page).evaluate(
      async (element: Player & { openFile(file: File): Promise<void> }, content) => {
        await element.openFile(new File([content], "stored.jsonl"));
        element.time = Infinity;
        return { time: element.time, ended: element.ended, digest: element.digest };
      },
      recording,
    );
    expect(shown).toEqual({ time: end, ended: true, digest });
    await expect(page.locator(".made-of")).toContainText("recorded");
    await expect(page.locator(".stage")).toContainText(panel);
  });

test("the storage of 5bf15d32 still has all 96 lessons done", async ({ page }) => {
  await restoreStorage(page, "local-storage.json");
  await page.goto("./#course");
  // The course may have gained lessons.
  await expect(page.locator(".course-state")).toContainText(/\b96 of \d+ done/);
});

test("the storage of 5bf15d32 still has the saved program", async ({ page }) => {
  await restoreStorage(page, "local-storage.json");
  await openPage(page, "./#course/write-a-node");
  await page.getByRole("tab", { name: "Code" }).click();
  const editor = page.getByRole("textbox", { name: "The node's JavaScript" });
  await expect(editor).toContainText("// my saved program");
});

test("a link of 5bf15d32 with a program opens, and the program passes", async ({ page }) => {
  await openPage(page, `./${second("link.txt").trim()}`);
  const scenario = await player(page).evaluate((element: Player) => element.scenario);
  expect(scenario).toBe(second("echo-node.hb"));
  await expect(page.getByRole("tabpanel", { name: "Code" })).toBeVisible();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await expect(page.getByRole("region", { name: "Verdict" })).toContainText("Every check holds.");
});

test("a playlist in the storage of 5bf15d32 keeps its title and its scenarios", async ({
  page,
}) => {
  await restoreStorage(page, "playlist-storage.json");
  await page.goto("./#playlist");
  await expect(page.getByRole("textbox", { name: "Title" })).toHaveValue("Week 3");
  await expect(page.getByRole("button", { name: /^Move .* up$/ })).toHaveCount(2);
  await expect(page.getByRole("button", { name: "Move Stored edit up" })).toBeVisible();
});

test("a playlist link of 5bf15d32 opens its first scenario", async ({ page }) => {
  await openPage(page, `./${second("playlist-link.txt").trim()}`);
  await expect(page.getByRole("heading", { name: "Week 3" })).toBeVisible();
  await expect(page.getByRole("link", { name: "Next: Stored edit" })).toBeVisible();
  const scenario = await player(page).evaluate((element: Player) => element.scenario);
  expect(scenario).toContain("crash leader");
});

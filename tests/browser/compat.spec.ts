// A share link and a recording of release 0.1.0 still open.
import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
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

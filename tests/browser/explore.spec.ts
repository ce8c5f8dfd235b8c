// The search for a failing seed: workers find one and shrink its run, and the shrunk scenario
// replaces the original. The search also works on a page that may not start workers.
import type { Page } from "@playwright/test";
import { openPage, PHONE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);

/** Passes with its own seed, but fails with many others. */
const BROKEN = `scenario "Votes for anyone"
protocol raft with bug vote-for-anyone
nodes 3
seed 1
client c1 every 100ms put x
client c2 every 150ms put x or get x
at 1s crash leader
at 2s restart all
at 3s partition leader | all
at 4s heal
at 5s crash random
at 6s restart all
end 8s
`;

/** Opens the page with a scenario, and opens the search dialog. */
async function openSearch(page: Page, text: string) {
  await openPage(page);
  await player(page).evaluate((element: Player & { pause(): void }, wanted) => {
    element.scenario = wanted;
    element.pause();
  }, text);
  await expect.poll(() => scenario(page)).toBe(text);
  await player(page).focus();
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("find a seed");
  await page.keyboard.press("Enter");
  await expect(
    page.getByRole("dialog", { name: "Find a seed that violates a check" }),
  ).toBeVisible();
}

/** Searches, waits for the shrunk scenario, and opens it. */
async function searchAndOpen(page: Page) {
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("button", { name: "Search" }).click();
  const open = dialog.getByRole("button", { name: "Open the shrunk scenario" });
  await expect(open).toBeVisible({ timeout: 25_000 });
  await expect(dialog.getByRole("status")).toContainText(/Seed \d+ violates “Committed/);
  // The reported seed must match the scenario shown below it.
  const seed = /^seed (\d+)/m.exec((await dialog.locator("pre").textContent()) ?? "")?.[1] ?? 1;
  await expect(dialog.getByRole("status")).toContainText(`Seed ${seed} `);
  await open.click();
}

/** The number of faults in a scenario. */
const faults = (text: string) => text.match(/(crash|restart|partition|heal)\b/g)?.length ?? 0;

test("a failing seed is found, its run is shrunk and opened, and undo restores the original @main", async ({
  page,
}) => {
  await openSearch(page, BROKEN);
  await searchAndOpen(page);
  const small = await scenario(page);
  expect(small).toContain("expect violated");
  expect(faults(small)).toBeLessThan(faults(BROKEN));
  await expect(page.locator(".toast")).toContainText(/shrunk from 13 lines.* to \d+ lines/);
  await page.locator(".toast").getByRole("button", { name: "Undo" }).click();
  expect(await scenario(page)).toBe(BROKEN);
});

test("a search on correct code finds nothing until it is stopped @long", async ({ page }) => {
  await openSearch(page, BROKEN.replace(" with bug vote-for-anyone", ""));
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("combobox", { name: "Faults" }).selectOption({ index: 2 });
  await dialog.getByRole("button", { name: "Search" }).click();
  await expect(dialog.getByRole("status")).toContainText(
    /[1-9][\d,]* seeds, 0\s+violations, \d+\/s/,
  );
  await expect(dialog).toContainText("expect to find nothing");
  await dialog.getByRole("button", { name: "Stop" }).click();
  await expect(dialog).toContainText("that is not a proof");
});

test("without workers the search runs on the main thread @long", async ({ page }) => {
  await page.addInitScript(() => Object.assign(window, { Worker: undefined }));
  await page.setViewportSize(PHONE);
  await openSearch(page, BROKEN);
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("button", { name: "Search" }).click();
  // Stopping early offers the smallest scenario so far.
  await dialog.getByRole("button", { name: "Stop shrinking" }).click({ timeout: 20_000 });
  await dialog.getByRole("button", { name: "Open the shrunk scenario" }).click();
  expect(await scenario(page)).toContain("expect violated");
});

// Running a scenario under another protocol: comparing costs, switching, and undoing the switch.
import type { Page } from "@playwright/test";
import { chooseFromMore, openPage, PHONE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);

async function openComparison(page: Page) {
  await openPage(page);
  await player(page).evaluate((element: Player & { pause(): void }) => {
    element.pause();
    element.time = 1_900_000;
  });
  await chooseFromMore(page, "Compare");
  const dialog = page.getByRole("dialog", { name: "Compare" });
  await expect(dialog).toBeVisible();
  await expect(dialog.getByRole("status")).not.toHaveText("Running the other protocols…");
  return dialog;
}

test("protocols' costs are shown side by side, with the current one first", async ({ page }) => {
  const dialog = await openComparison(page);
  await expect(dialog.getByRole("columnheader").first()).toHaveText("Raft");
  const answers = dialog.getByRole("row", { name: /^Operations completed/ }).getByRole("cell");
  for (const cell of await answers.all())
    expect(Number(await cell.textContent())).toBeGreaterThan(0);
  expect(await answers.count()).toBeGreaterThan(1);
  await expect(dialog.getByRole("cell", { name: "This run" })).toHaveCount(1);
});

test("switching protocol edits the scenario, and undo restores it exactly", async ({ page }) => {
  const dialog = await openComparison(page);
  const before = await scenario(page);
  await dialog.getByRole("button", { name: "Switch to Primary-backup" }).click();
  const after = await scenario(page);
  expect(after).toContain("protocol primary-backup");
  // The faults stay, but the captions are commented out because they describe the Raft run.
  for (const line of ["at 900ms crash leader", "at 1600ms restart all", "seed 2045"])
    expect(after.split("\n")).toContain(line);
  expect(after).toContain("# only raft: when crash again say");
  await expect(page.locator(".made-of")).toContainText("Primary-backup");
  await page.locator(".toast").getByRole("button", { name: "Undo" }).click();
  expect(await scenario(page)).toBe(before);
});

test("the comparison fits a phone @long", async ({ browser }) => {
  const context = await browser.newContext({ viewport: PHONE, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await openPage(page);
  await page.getByRole("button", { name: "More" }).tap();
  await page.getByRole("menuitem", { name: "Tools" }).tap();
  await page.getByRole("menuitem", { name: "Compare" }).tap();
  const dialog = page.getByRole("dialog", { name: "Compare" });
  await expect(dialog.getByRole("status")).not.toHaveText("Running the other protocols…");
  const wide = await page.evaluate(() => document.documentElement.scrollWidth);
  expect(wide).toBeLessThanOrEqual(PHONE.width);
  await context.close();
});

test("a partition's cost is shown for each protocol and side", async ({ page }) => {
  await openPage(page, "./#cap-side-by-side");
  await chooseFromMore(page, "Compare");
  const table = page.getByRole("region", { name: "During the partition" });
  await expect(table.getByRole("columnheader", { name: /^Side with/ })).toHaveText([
    /n1.*n2.*n3/,
    /n4.*n5/,
  ]);
  // Each side has three cells: requests answered, stale reads and lost writes.
  const cells = (name: RegExp) => table.getByRole("row", { name }).getByRole("cell");
  const [raft, dynamo] = [cells(/^Raft/), cells(/^Dynamo/)];
  await expect(raft.nth(0)).toHaveText(/^[1-9]\d*%$/);
  await expect(raft.nth(3)).toHaveText("0%");
  for (const staleReads of [1, 4]) await expect(raft.nth(staleReads)).toHaveText("0");
  for (const answered of [0, 3]) await expect(dynamo.nth(answered)).toHaveText(/^[1-9]\d*%$/);
  const counts = await dynamo.allTextContents();
  expect(Number(counts[1]) + Number(counts[4])).toBeGreaterThan(0);
});

test("Compare judges a line that fails late, and names those that it leaves out", async ({
  page,
}) => {
  const text =
    "protocol primary-backup\nclient c1 every 1s put x\nat 12s crash n1\nnever n1 status down\nexpect leader\n# compare: raft\n";
  await openPage(page);
  await player(page).evaluate((element: Player, own) => void (element.scenario = own), text);
  await expect(page.locator(".made-of")).toContainText("Primary-backup");
  await chooseFromMore(page, "Compare");
  const dialog = page.getByRole("dialog", { name: "Compare" });
  const verdicts = dialog.getByRole("row", { name: /^Checks/ }).getByRole("cell");
  await expect(verdicts).toHaveText([/1 violated/, /1 violated/]);
  await dialog.getByText("Lines of the scenario that are not judged").click();
  await expect(dialog.getByText("“expect leader”")).toBeVisible();
});

test("a protocol that cannot play one of the faults gets no figures", async ({ page }) => {
  const text =
    "protocol raft\nclient c1 every 200ms put x\nset pre-vote on\nat 500ms cut n2->n1 stored\nend 1s\n# compare: multipaxos\n";
  await openPage(page);
  await player(page).evaluate((element: Player, own) => void (element.scenario = own), text);
  await chooseFromMore(page, "Compare");
  const dialog = page.getByRole("dialog", { name: "Compare" });
  const verdicts = dialog.getByRole("row", { name: /^Checks/ }).getByRole("cell");
  await expect(dialog).toContainText(
    /No figures for Multi-Paxos.*could not apply “at 500ms cut n2->n1 stored”/,
  );
  await expect(dialog.getByRole("status")).not.toHaveText("Running the other protocols…");
  await expect(dialog.getByRole("columnheader", { name: "Multi-Paxos" })).toHaveCount(0);
  await expect(verdicts.first()).toHaveText(/pass/);
});

test("Compare starts with the protocols that the scenario names @long", async ({ page }) => {
  const text =
    "protocol dynamo\nnodes 3\nclient c1 every 200ms put x or get x\nat 500ms partition n1 c1 | n2 n3\nend 1s\n# compare: raft abd\n";
  await openPage(page);
  await player(page).evaluate((element: Player, own) => void (element.scenario = own), text);
  await expect.poll(() => player(page).evaluate((element: Player) => element.digest)).not.toBe("");
  await chooseFromMore(page, "Compare");
  const rows = page.getByRole("region", { name: "During the partition" }).getByRole("rowheader");
  const more = page.getByRole("button", { name: "Add the other comparable protocols" });
  await expect(more).toBeVisible();
  await expect(rows).toHaveText([/^Dynamo/, /^Raft/, /ABD/]);
  await more.click();
  await expect(rows.filter({ hasText: "Zab" })).toHaveCount(1);
});

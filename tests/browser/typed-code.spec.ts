// What the user types outlasts Back, a reload and a second tab.
import type { Page } from "@playwright/test";
import { choose, downloaded, fileOf } from "./files.js";
import { openPage, type Player } from "./player.js";
import { expect, test } from "./test.js";

const editor = (page: Page) => page.getByRole("textbox", { name: "The node's JavaScript" });
const button = (page: Page, name: string) =>
  page.getByRole("button", { name, exact: true }).filter({ visible: true });

async function openCode(page: Page, address: string) {
  await openPage(page, address);
  await page.getByRole("tab", { name: "Code", selected: false }).or(editor(page)).first().click();
}

async function typeComment(page: Page, word: string) {
  await editor(page).press("ControlOrMeta+Home");
  await page.keyboard.type(`// ${word}\n`);
}

/** Restores the latest version that has these words. */
async function restore(page: Page, words: string) {
  await button(page, "Earlier versions").click();
  const versions = page.getByRole("dialog").getByRole("listitem").filter({ hasText: words });
  await versions.getByRole("button", { name: "Restore" }).first().click();
}

test("code stays with its lesson when Back leads to another coding lesson", async ({ page }) => {
  await openCode(page, "./#course/build-a-broadcast");
  await page.evaluate(() => location.assign("#own-node"));
  await expect(editor(page)).toContainText("echo_ok");
  await typeComment(page, "mine");
  await page.goBack();
  await expect(editor(page)).toContainText("broadcast");
  await editor(page).press("ControlOrMeta+z");
  await expect(editor(page)).not.toContainText("mine");
  await page.goForward();
  await expect(editor(page)).toContainText("// mine");
  await page.goto("about:blank");
  await openPage(page, "./#own-node");
  await expect(editor(page)).toContainText("// mine");
});

test("two tabs keep both versions, and each says that there is another", async ({ page }) => {
  const second = await page.context().newPage();
  for (const tab of [page, second]) await openCode(tab, "./#course/build-a-broadcast");
  await typeComment(page, "first");
  await expect(button(second, "Restore my code").last()).toBeVisible();
  await typeComment(second, "second");
  await expect(button(page, "Restore my code").last()).toBeVisible();
  await page.close();
  await restore(second, "// first");
  await expect(editor(second)).toContainText("// first");
  await restore(second, "// second");
  await expect(editor(second)).toContainText("// second");
});

test("the user's own program outlasts edits of the solution and of the starter", async ({
  page,
}) => {
  await openCode(page, "./#course/build-a-broadcast");
  await typeComment(page, "mine");
  const lesson = () => page.getByRole("tab", { name: "Lesson" }).click();
  await lesson();
  await button(page, "Contents").click();
  while (!(await button(page, "Run the solution").first().isVisible()))
    await page
      .getByRole("button", { name: /^Show (a hint|another hint|the solution)/ })
      .first()
      .click();
  await button(page, "Run the solution").first().click();
  await page.getByRole("tab", { name: "Code" }).click();
  await typeComment(page, "solution");
  await lesson();
  await button(page, "Start over").first().click();
  await page.getByRole("tab", { name: "Code" }).click();
  await typeComment(page, "starter");
  await page.reload();
  await restore(page, "// mine");
  await expect(editor(page)).toContainText("// mine");
});

test("a link opens its own program, also after a reload, and offers the user's", async ({
  page,
}) => {
  await openCode(page, "./#own-node");
  await typeComment(page, "shared");
  await button(page, "Run").click();
  await expect(page).toHaveURL(/#1=/);
  const link = page.url();
  await typeComment(page, "later");
  await page.goto("about:blank");
  await openPage(page, link);
  await page.waitForFunction(() => history.state !== null);
  await page.reload();
  await expect(editor(page)).toContainText("// shared");
  await expect(editor(page)).not.toContainText("// later");
  await button(page, "Restore my code").click();
  await expect(editor(page)).toContainText("// later");
});

test("a scenario with an error is still in its editor after a reload", async ({ page }) => {
  await openPage(page);
  await page.keyboard.press("t");
  await page.locator(".editor .cm-content").waitFor();
  await page.keyboard.type("\nat 1s crsh");
  await expect(page.locator("#text-errors")).toContainText("crsh");
  await page.waitForFunction(() => history.state?.draft.includes("crsh"));
  await page.reload();
  await expect(page.locator(".editor")).toContainText("at 1s crsh");
  const scenario = await page.locator("happens-before").evaluate((it: Player) => it.scenario);
  expect(scenario).not.toContain("crsh");
});

test("a file with errors keeps its corrections, although it has no run", async ({ page }) => {
  await openPage(page, "./#design");
  await choose(page, "Import a design…", fileOf("a.hb", "protocol raft\nat 1s crsh n1\nend 2"));
  await page.getByRole("textbox", { name: "Scenario source" }).press("ControlOrMeta+End");
  await page.keyboard.type("s # mine");
  await page.waitForFunction(() => history.state?.text.includes("# mine"));
  await page.reload();
  await expect(page.locator(".editor")).toContainText("end 2s # mine");
  await expect(page.locator("#text-errors")).toContainText("crsh");

  await openPage(page);
  await restore(page, "# mine");
  await expect(page.locator(".editor")).toContainText("end 2s # mine");
});

test("Share says that an edit with an error is left out, and can save it", async ({ page }) => {
  await openPage(page);
  await page.keyboard.press("t");
  await page.locator(".editor .cm-content").waitFor();
  await page.keyboard.insertText("\nat 1s pause n1 for 5ms\nat 1s crsh");
  await page.getByRole("button", { name: /^Share/ }).click();
  await expect(page.getByRole("dialog")).toContainText("Your last edit is not included");
  expect(String((await downloaded(page, "Save what I typed as a file")).buffer)).toContain("crsh");
  const older = await downloaded(page, "Save the last version without errors");
  expect(String(older.buffer)).not.toContain("crsh");
});

test("a scenario without a protocol is offered all of them", async ({ page }) => {
  await openPage(page);
  await page.locator("happens-before").evaluate((it: Player) => void (it.scenario = "nodes 3\n"));
  await expect(page.locator("#text-errors")).toContainText("paxos");
});

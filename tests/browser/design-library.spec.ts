// Saved designs: nothing that the user opens, watches or deletes loses one, nor does storage that fails.
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { choose as chooseFile, fileOf } from "./files.js";
import { chooseFromMore, openPage, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const names = (page: Page) => page.locator(".saved-design strong");
const title = (page: Page) => page.getByRole("textbox", { name: "Name of the design" });
const stored = (page: Page) =>
  page.evaluate(() =>
    Object.entries<string>(localStorage)
      .filter(([key]) => key.startsWith("happens-before.design."))
      .map(([, value]) => value),
  );

async function open(page: Page, address = "./#design") {
  await openPage(page, address);
  await player(page).evaluate((element: Player) => element.pause());
}

async function add(page: Page, kind: string) {
  await page.getByRole("group", { name: "Add a part" }).getByRole("button", { name: kind }).click();
  await button(page, "Whole design").click();
}

async function choose(page: Page, design: string, action: string) {
  await button(page, `Actions for ${design}`).click();
  await page.getByRole("menuitem", { name: action }).click();
}

test("a design is saved, renamed, duplicated, exported, deleted and brought back", async ({
  page,
}) => {
  const name = 'Shop "2" <b>';
  await open(page);
  await player(page).evaluate((element: Player) => element.apply("crash app"));
  await expect(names(page)).toHaveCount(0);
  await add(page, "Database");
  await expect(button(page, "saved in this browser")).toBeVisible();
  await title(page).fill(name);
  await page.keyboard.press("Enter");
  await expect(page).toHaveTitle(`${name} · Happens-Before`);
  await choose(page, name, "Duplicate");
  await expect(names(page)).toHaveText([`${name} (copy)`, name]);
  await title(page).fill(`${name} (copy)`);
  await page.keyboard.press("Enter");
  await expect(page.locator(".toast")).toContainText("already called");

  const download = page.waitForEvent("download");
  await choose(page, name, "Export");
  const text = await scenario(page);
  expect((await download).suggestedFilename()).toBe("shop-2-b.hb");
  expect(readFileSync(await (await download).path(), "utf8")).toBe(text);

  await button(page, `Actions for ${name}`).click();
  await page.getByRole("menuitem", { name: "Delete" }).dblclick();
  expect(await stored(page)).toHaveLength(1);
  await button(page, `Undo deleting ${name}`).click();
  await expect(names(page)).toHaveCount(2);
  await open(page, "./#leader-dies");
  await chooseFromMore(page, "Design$");
  await expect(title(page)).toHaveValue(name);
  expect(await scenario(page)).toBe(text);

  await choose(page, `${name} (copy)`, "Rename");
  await expect(title(page)).toHaveValue(`${name} (copy)`);
  await expect(title(page)).toBeFocused();
  await page.keyboard.type("Other");
  await expect(title(page)).toHaveValue("Other");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  await expect(title(page)).toHaveValue(`${name} (copy)`);
});

test("a reload keeps one design, and its Undo", async ({ page }) => {
  await open(page);
  await add(page, "Database");
  await add(page, "Cache");
  await expect(page).toHaveURL(/#1=/);
  await page.reload();
  await expect(names(page)).toHaveText(["My system"]);
  await button(page, "Undo").first().click();
  await expect.poll(() => stored(page)).toEqual([expect.not.stringContaining("part cache")]);
});

test("imported designs are kept, each once", async ({ page }) => {
  const design = readFileSync("tests/stored/design-1/basic.hb", "utf8").replace(
    /^scenario.*\n/m,
    "",
  );
  await open(page);
  for (const name of ["One", "Two", "One"]) {
    await chooseFile(page, "Import a design…", fileOf("a.hb", `scenario "${name}"\n${design}`));
    await expect(title(page)).toHaveValue(name);
  }
  await page.goto("about:blank");
  await open(page);
  await expect(names(page)).toHaveText(["Two", "One"]);
});

test("opening another design keeps yours, and can be undone @long", async ({ page }) => {
  await open(page);
  await add(page, "Cache");
  const own = await scenario(page);
  await page.getByRole("button", { name: /^Product pages/ }).click();
  await expect(page.locator(".toast")).toContainText("Opened Product pages");
  await page.locator(".toast").getByRole("button", { name: "Undo" }).click();
  await expect.poll(() => scenario(page)).toBe(own);

  await button(page, "New design").click();
  await add(page, "Queue");
  await expect(names(page)).toHaveText(["My system 2", "My system"]);
  // One undo too many must not discard what redo can bring back.
  for (const key of ["z", "z", "y"]) await page.keyboard.press(`Control+${key}`);
  expect(await scenario(page)).toContain("part jobs queue");
  await page.locator(".saved-design").last().click();
  await expect.poll(() => scenario(page)).toBe(own);
  await add(page, "Database");
  await expect(names(page)).toHaveText(["My system", "My system 2"]);
});

test("a run that is watched from the answers does not replace the design @long", async ({
  page,
}) => {
  await open(page);
  await add(page, "Database");
  const saved = await stored(page);
  await button(page, "Find a failure").click();
  await page
    .getByRole("dialog")
    .getByRole("button", { name: /crash app/ })
    .first()
    .click();
  await expect(button(page, "only watching")).toBeAttached();
  expect(await stored(page)).toEqual(saved);
  await add(page, "Cache");
  await expect(names(page)).toHaveText(["My system 2", "My system"]);
  expect(await stored(page)).toContain(saved[0]);
  for (let step = 0; step < 2; step += 1) await page.keyboard.press("Control+z");
  await expect(title(page)).toHaveValue("My system");
  await expect(page.locator('.saved-design[aria-current="true"] strong')).toHaveText("My system");
});

test("two tabs that change one design keep both versions", async ({ page, context }) => {
  await open(page);
  await add(page, "Database");
  const other = await context.newPage();
  await open(other);
  await add(other, "Cache");
  await add(page, "Queue");
  await expect(page.locator(".toast")).toContainText("your version is saved as My system 2");
  await expect(names(other)).toHaveText(["My system 2", "My system"]);
  const parts = (await stored(page)).map((it) => /part (cache|jobs)/.exec(it)?.[1] ?? "");
  expect(parts.toSorted()).toEqual(["cache", "jobs"]);
});

test("full storage is reported, and deleting a damaged entry makes room @long", async ({
  page,
}) => {
  await open(page, "./#leader-dies");
  await page.evaluate(() => {
    let value = '{"name":"Cut off';
    for (let more = 1 << 23; more > 0; more >>= 1)
      try {
        localStorage.setItem("happens-before.design.old", value + "x".repeat(more));
        value += "x".repeat(more);
      } catch {
        // The next piece is smaller.
      }
  });
  await open(page);
  await add(page, "Database");
  await expect(page.getByRole("complementary", { name: "Your work" })).toContainText(
    "storage is full or switched off",
  );
  await expect(names(page)).toHaveText(["My system", "Damaged design"]);
  await choose(page, "Damaged design", "Delete");
  await expect(button(page, "saved in this browser")).toBeAttached();
  expect(await stored(page)).toEqual([expect.stringContaining("part db database")]);
});

test("with blocked storage, designs last as long as the page, which warns before it closes @long", async ({
  page,
}) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, "localStorage", {
      get: () => {
        throw new DOMException("blocked", "SecurityError");
      },
    }),
  );
  await open(page);
  await add(page, "Database");
  await button(page, "New design").click();
  await page.locator(".saved-design").click();
  await expect(button(page, "db Database")).toBeVisible();
  await expect(page.locator(".design-body")).toContainText("Not saved, because");
  const dialog = page.waitForEvent("dialog");
  await page.close({ runBeforeUnload: true });
  expect((await dialog).type()).toBe("beforeunload");
  await (await dialog).accept();
});

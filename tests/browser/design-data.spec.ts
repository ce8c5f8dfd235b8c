// Business data by mouse: a ticket shop sells a seat twice, and Why explains and repairs that.
import type { Locator, Page } from "@playwright/test";
import { axeViolations } from "./accessibility.js";
import { openPage, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);
const button = (within: Page | Locator, name: string) =>
  within.getByRole("button", { name, exact: true });
const group = (page: Page, name: string) => page.getByRole("group", { name, exact: true });
const hasLine = (page: Page, line: string) =>
  expect.poll(async () => (await scenario(page)).split("\n")).toContain(line);
const select = (page: Page, part: string) =>
  page.locator(`.ring [data-part="${part}"]:not([data-instance])`).last().click();

async function choose(page: Page, opener: Locator, ...items: string[]) {
  await opener.click();
  for (const name of items) await page.getByRole("menuitem", { name }).click();
}

async function type(field: Locator, text: string) {
  await field.fill(text);
  await field.press("Enter");
}

async function pauseAt(page: Page, timeUs: number) {
  await player(page).evaluate((element: Player, to) => {
    element.pause();
    element.time = to;
  }, timeUs);
}

async function shopWithStock(page: Page) {
  await openPage(page, "./#design");
  await pauseAt(page, 2_000_000);
  await button(group(page, "Add a part"), "Database").click();
  await expect(group(page, "Tables")).toHaveCount(0);
  await select(page, "app");
  const steps = group(page, "On write");
  await choose(page, button(steps, "Add a step"), "use a new table in db", "take one from a stock");
  await choose(page, button(steps, "write db"), "Remove the step");
  await hasLine(page, "on app write: take stock");
  return steps;
}

test("a seat is sold twice, and a remedy from Why repairs that", async ({ page }) => {
  await shopWithStock(page);
  await select(page, "users");
  await expect(button(page, "for a key of stock")).toBeVisible();
  await select(page, "db");
  await type(page.getByRole("textbox", { name: "Name of the table stock" }), "seats");
  await hasLine(page, "table seats in db keys 10 initially 20");
  expect(await axeViolations(page)).toEqual([]);
  await expect(page.getByText("The design does not promise to avoid that.").first()).toBeVisible();

  await button(page, "Whole design").click();
  await page.getByRole("checkbox", { name: "Nothing is sold twice" }).click();
  await button(page, "Why?").click();
  const dialog = page.getByRole("dialog", { name: "Answers about this design" });
  await expect(dialog.getByRole("status")).toContainText("has been sold than there was");
  await expect(dialog.getByRole("img").first()).toHaveAccessibleName(
    /Request A reads .* Request B reads /u,
  );
  await dialog.getByRole("button", { name: /^Apply.*Change seats atomically/u }).click();
  await hasLine(page, "table seats in db keys 10 initially 20 changes atomic");
  await pauseAt(page, 9_000_000);
  await expect(group(page, "Promises about data").getByRole("img")).toHaveAccessibleName(/holds/iu);
});

test("the steps' menus make a refund, a transaction and an outbox", async ({ page }) => {
  const steps = await shopWithStock(page);
  await choose(page, button(steps, "Add a step"), "use a new table in db", "insert a row");
  await choose(page, button(steps, "insert a row into orders in db"), "Commit in one transaction");
  for (const kind of ["Third party", "Queue"]) {
    await button(group(page, "Add a part"), kind).click();
    await select(page, "app");
  }
  await choose(page, button(steps, "call payments"), "Refund it if the request fails");
  await hasLine(page, "on app write failure: undo payments");
  await choose(page, button(steps, "publish to jobs"), "Publish through the database's outbox");
  await hasLine(
    page,
    "on app write: take stock with insert orders with publish jobs, call payments",
  );
});

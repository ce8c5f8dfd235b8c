// Business data by mouse: a ticket shop sells a seat twice, and Why explains and repairs that.
import type { Locator, Page } from "@playwright/test";
import { axeViolations } from "./accessibility.js";
import { openPage, PHONE, type Player } from "./player.js";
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

const drawn = (page: Page, key: string) => page.locator(`.ring [data-key="${key}"]`);
const answers = (page: Page) => page.getByRole("dialog", { name: "Answers about this design" });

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
  await hasLine(page, "table seats in db keys 1 initially 200");
  expect(await axeViolations(page)).toEqual([]);
  await expect(page.getByText("The design does not promise to avoid that.").first()).toBeVisible();

  await pauseAt(page, 9_000_000);
  await expect(page.locator(".is-damage .caption")).toContainText(/seats (was|were) (over)?sold/u);
  await expect(drawn(page, "part:db")).toContainText(/\d+ sold of 200/u);
  await expect(drawn(page, "part:db").locator(".hb-eb")).toHaveCount(1);
  await expect(drawn(page, "part:users")).toContainText(/[1-9]\d* got “sold out”/u);
  await expect(drawn(page, "panel:2")).toContainText(/Seats (over)?sold/u);

  await button(page, "Whole design").click();
  await page.getByRole("checkbox", { name: "Nothing is sold twice" }).click();
  await button(page, "Why?").first().click();
  const dialog = answers(page);
  await expect(dialog.getByRole("status")).toContainText(
    /seats were sold, but there were only 200\. That is because/u,
  );
  await expect(dialog.getByRole("img").first()).toHaveAccessibleName(
    /Request A reads .* Request B reads /u,
  );
  const remedy = dialog.getByRole("listitem").filter({ hasText: "Change seats atomically" });
  await expect(remedy.getByRole("deletion")).toHaveText("table seats in db keys 1 initially 200");
  await expect(remedy.getByRole("insertion")).toHaveText(/initially 200 changes atomic$/u);
  expect(await axeViolations(page)).toEqual([]);
  await dialog.getByRole("button", { name: /^Apply.*Change seats atomically/u }).click();
  await hasLine(page, "table seats in db keys 1 initially 200 changes atomic");
  await pauseAt(page, 9_000_000);
  await expect(group(page, "Promises about data").getByRole("img")).toHaveAccessibleName(/holds/iu);
  await expect(page.locator(".is-damage")).toHaveCount(0);
  await expect(drawn(page, "part:db").locator(".hb-eb")).toHaveCount(0);
});

test("the steps' menus make a refund, a transaction and an outbox @long", async ({ page }) => {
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

test("a take goes before the charge, and the banner opens the worst error @long", async ({
  page,
}) => {
  await openPage(page, "./#design");
  await pauseAt(page, 0);
  for (const kind of ["Database", "Third party"])
    await button(group(page, "Add a part"), kind).click();
  await select(page, "app");
  const steps = group(page, "On write");
  await choose(page, button(steps, "Add a step"), "use a new table in db", "take one from a stock");
  await hasLine(page, "on app write: take stock, put db, call payments");

  // Now requests are half done too. Why is about the broken promise, and the banner is not.
  await choose(page, button(steps, "write db"), "Move up");
  await button(page, "Whole design").click();
  await page.getByRole("checkbox", { name: "Parts agree in the end" }).click();
  await pauseAt(page, 9_000_000);
  const banner = page.locator(".design-mention");
  await expect(banner).toContainText("are sold than were in stock");
  await banner.getByRole("button").click();
  await expect(answers(page).locator(".key-history summary").first()).toContainText("half done");
  await expect(answers(page).locator(".key-history[open] summary")).toContainText("are sold than");
});

test("on a phone, the toast of an edit leaves Why uncovered @long", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openPage(page, "./#design");
  await button(group(page, "Add a part"), "Database").click();
  const toast = page.locator(".toast");
  await expect(toast).toContainText("Added db");
  const [own, why] = await Promise.all([toast.boundingBox(), button(page, "Why?").boundingBox()]);
  expect(Number(own?.x) + Number(own?.width)).toBeLessThanOrEqual(Number(why?.x));
});

test("a cache that nothing fills gets a warning @long", async ({ page }) => {
  await openPage(page, "./#design");
  await pauseAt(page, 0);
  for (const kind of ["Database", "Cache"]) await button(group(page, "Add a part"), kind).click();
  await select(page, "app");
  await choose(page, button(group(page, "On read"), "fill cache"), "Remove the step");
  const pane = page.locator(".design");
  await expect(pane).toContainText("cache is read but never filled");
  await button(pane, "Undo").click();
  await expect(pane).not.toContainText("never filled");
});

test("a phone has a Why button, and compares with a saved shop that oversells @long", async ({
  page,
}) => {
  await shopWithStock(page);
  await page.setViewportSize(PHONE);
  await openPage(page, "./?again#seat-booking-repaired");
  await expect(button(page, "Why?")).toBeInViewport({ ratio: 1 });
  await button(page, "Why?").click();
  await button(answers(page), "Compare").click();
  await answers(page).getByRole("combobox").selectOption("My system");
  await button(answers(page), "Run both").click();
  await expect(answers(page).getByRole("row", { name: /^“My system”/u })).toContainText(
    /The system keeps up, but it has (oversold|lost updates of) stock/u,
  );
});

// The first screen, the gallery with its search, and playlists.
import type { Page } from "@playwright/test";
import { CATALOGUE } from "../../scripts/lib/engine.mjs";
import { openPage, PHONE, type Player, WIDE } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const titleOf = (name: string) => CATALOGUE.find((entry) => entry.name === name)?.title ?? name;
const card = (page: Page, name: string) => page.locator(`.card[href="#${name}"]`);

test("the first screen opens at the first caption and fetches nothing else", async ({ page }) => {
  const fetched: string[] = [];
  page.on("request", (request) => fetched.push(request.url()));
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, "./");
  await expect(page.locator(".caption")).toContainText("Five servers keep");
  await expect(page.getByRole("link", { name: "Start the course" })).toBeVisible();
  await expect(page.locator(".rows")).toBeHidden();
  expect(fetched.filter((url) => /course|catalogue|search/.test(url))).toEqual([]);
  for (const size of [PHONE, WIDE]) {
    await page.setViewportSize(size);
    const height = () => page.evaluate(() => document.documentElement.scrollHeight);
    await expect.poll(height).toBe(size.height);
  }
});

test("the gallery collapses variants, and Back restores a search @long", async ({ page }) => {
  await page.goto("./#scenarios");
  await expect(page.getByRole("searchbox")).toBeFocused();
  const shown = await page.locator(".card").count();
  expect(shown).toBeLessThan(CATALOGUE.length);
  await page.locator(".shelf summary").first().click();
  await expect.poll(() => page.locator(".card").count()).toBeGreaterThan(shown);

  await page.getByRole("searchbox").fill("fencing token");
  const still = card(page, "fencing-tokens").locator("img");
  await expect
    .poll(() => still.evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBeGreaterThan(0);
  await card(page, "fencing-tokens").press("Enter");
  await expect(page.locator(".title")).toContainText(titleOf("fencing-tokens"));
  await page.goBack();
  await expect(page.getByRole("searchbox")).toHaveValue("fencing token");
  await page.getByRole("searchbox").fill("xyzzy");
  await page.getByRole("button", { name: "Clear the search" }).click();
  await expect(page.getByRole("status")).toHaveText(`${CATALOGUE.length} scenarios`);
});

test("a page that could not be loaded can be tried again @long", async ({ page }) => {
  await page.route(/\/catalogue-.*\.js$/, (route) => route.abort());
  await page.goto("./#scenarios");
  await expect(page.getByRole("alert")).toContainText("could not be loaded");
  await page.unroute(/\/catalogue-.*\.js$/);
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(page.locator(".card").first()).toBeVisible();
});

test("a playlist with an edited scenario is shared and presented", async ({ page }) => {
  await openPage(page, "./#leader-dies");
  await player(page).evaluate((element: Player) => element.apply("crash n5"));
  await page.getByRole("tab", { name: "Overview" }).click();
  await page.getByRole("button", { name: "Add to my playlist" }).click();
  await expect(page.locator(".toast")).toContainText("as number 1");
  await page.getByRole("link", { name: "Open my playlist" }).click();
  await page.getByRole("textbox", { name: "Title" }).fill("<b>Week 3</b>");
  await page.getByRole("searchbox").fill("two generals");
  const generals = titleOf("last-messenger");
  await page.getByRole("button", { name: `Add ${generals}`, exact: true }).click();
  await page.getByRole("button", { name: `Move ${generals} up` }).click();
  await page.getByRole("link", { name: "Start the playlist" }).click();
  await expect(page).toHaveURL(/#playlist=/);

  // A student has only the link.
  const link = page.url();
  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
  await openPage(page, link);
  await expect(page.getByRole("heading", { name: "<b>Week 3</b>" })).toBeVisible();
  await page.getByRole("button", { name: "Projector mode" }).click();
  await expect(page.locator(".talk-place")).toHaveText("1 of 2");
  await page.keyboard.press("Home");
  await page.keyboard.press("PageDown");
  await expect(page.locator(".under")).toBeVisible();
  await expect(page.locator('.picture [data-key="key"]')).toBeVisible();
  await player(page).evaluate((element: Player) => (element.time = 60_000_000));
  await page.keyboard.press("PageDown");
  await expect(page.locator(".talk-place")).toHaveText("2 of 2");
  expect(await player(page).evaluate(({ scenario }: Player) => scenario)).toContain("crash n5");
  await page.keyboard.press("PageUp");
  await expect(page.locator(".talk-place")).toHaveText("1 of 2");

  await page.goto(link.slice(0, -9));
  await expect(page.locator(".toast")).toContainText("incomplete or has been changed");
});

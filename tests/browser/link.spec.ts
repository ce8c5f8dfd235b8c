// A share link opens the same scenario at the same time, paused and with the same digest. A link
// that cannot be opened gets an error message.
import type { Page } from "@playwright/test";
import { openPage, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");

function state(page: Page) {
  return player(page).evaluate(({ scenario, time, digest }: Player) => ({
    scenario,
    time,
    digest,
  }));
}

test("reopens the same run at the same instant with the same digest @main", async ({
  page,
  context,
}) => {
  await openPage(page);
  await player(page).evaluate(
    (element: Player & { pause(): void; apply(action: string): void }) => {
      element.pause();
      element.time = 661_234;
      element.apply("crash n4");
      element.time = 1_234_567;
    },
  );
  const made = await state(page);
  await page.getByRole("button", { name: "Share this run" }).click();
  const link = page.getByRole("textbox", { name: "Link to this run" });
  await expect(link).toHaveValue(/#1=/);
  const address = await link.inputValue();

  const other = await context.newPage();
  await openPage(other, address);
  expect(await state(other)).toEqual(made);
  await expect(other.getByRole("button", { name: "Play from here" })).toBeVisible();
  await other.getByRole("button", { name: "Play from here" }).click();
  await expect.poll(async () => (await state(other)).time).toBeGreaterThan(made.time);
});

test("a damaged link says so and opens the first run", async ({ page }) => {
  await openPage(page, "./#1=AAAA&t=5");
  await expect(page.locator(".toast")).toContainText("This link is damaged");
  expect((await state(page)).scenario).toContain("scenario");
});

test("a link of a later version says so @long", async ({ page }) => {
  await openPage(page, "./#7=AAAA");
  await expect(page.locator(".toast")).toContainText("newer version");
});

test("a link whose run plays differently here says so @long", async ({ page }) => {
  await openPage(page);
  await page.getByRole("button", { name: "Share this run" }).click();
  const link = page.getByRole("textbox", { name: "Link to this run" });
  await expect(link).toHaveValue(/#1=/);
  const address = (await link.inputValue()).replace(
    /d=[0-9a-f]+&v=[^&]*&w=([0-9a-f]{16})[0-9a-f]{16}$/,
    "d=0123456789abcdef&v=0.0.1&w=$10123456789abcdef",
  );
  await page.goto("about:blank");
  await openPage(page, address);
  const dialog = page.getByRole("dialog");
  await expect(dialog).toContainText(
    /made with 0\.0\.1, and this site runs .*\. The runs differ from .* s on\./,
  );
  const { time } = await state(page);
  await dialog.getByRole("button", { name: "Show where they differ" }).click();
  await expect.poll(async () => (await state(page)).time).toBe(Math.floor(time / 2));
});

test("a URL with invalid encoding opens the first run @long", async ({ page }) => {
  await openPage(page, "./#%E0%A4%A");
  await expect(page.locator(".toast")).toContainText("There is no scenario with that name.");
});

test("a run is opened by name, and a misspelled name gets a suggestion", async ({ page }) => {
  await openPage(page, "./#leader-diez");
  await expect(page.locator(".toast")).toContainText(
    "There is no scenario with that name. Did you mean leader-dies?",
  );
});

// A reader solves one of the course's design challenges with the editor.
import { openPage, type Player } from "./player.js";
import { expect, test } from "./test.js";

test("a design challenge says what is unmet or forbidden, and accepts a solution", async ({
  page,
}) => {
  const player = page.locator("happens-before");
  const press = (name: string) => page.getByRole("button", { name, exact: true }).first().click();
  const playToEnd = () => player.evaluate((element: Player) => void (element.time = 10e6));
  const objection = page.locator(".objection:visible");
  await openPage(page, "./#course/design-challenge/2");
  await page.locator(".task-text").first().click();
  await press("Show a hint");
  await press("the design");
  await press("Cache");
  await playToEnd();
  await expect(objection).toContainText("With seed 1, “Users read their own writes” is violated");
  await expect(objection).toContainText("a slow reply from the database puts an old price");

  await press("Whole design");
  await press("db Database");
  await page.getByRole("button", { name: /^Increase Workers/ }).click();
  await expect(objection).toContainText("does not allow changing “set db workers 1”");
  await expect(objection).not.toContainText("a slow reply");
  await page.getByRole("button", { name: /^Decrease Workers/ }).click();

  // A solution counts without being played.
  await player.evaluate((element: Player) => void (element.time = 0));
  await press("Whole design");
  await press("cache");
  await page.locator(".design summary").first().click();
  await page.getByLabel("Leases").check();
  await expect(page.locator(".task.done:visible")).toContainText("which is what leases prevent");
});

test("a hint selects the part that it names @long", async ({ page }) => {
  await openPage(page, "./#course/design-challenge");
  await page.locator(".task-text").first().click();
  await page.getByRole("button", { name: "Show a hint" }).click();
  await page.getByRole("button", { name: "the app", exact: true }).click();
  await expect(page.locator(".design-head input")).toHaveValue("app");
});

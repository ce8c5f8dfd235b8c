// A question holds the clock until somebody guesses or plays on, and the run says which guess it
// bears out; a goal is reached by a line of one's own, and that is kept.
import { expect, test, type Page } from "@playwright/test";
import { openPage, type Player } from "./player.js";

const player = (page: Page) => page.locator("happens-before");
const seek = (page: Page, timeUs: number) =>
  player(page).evaluate((element: Player, to) => {
    element.time = to;
  }, timeUs);
const time = (page: Page) => player(page).evaluate((element: Player) => element.time);

/** Shortly before the network falls in two, playing. */
async function playToTheQuestion(page: Page) {
  await openPage(page, "./#minority-leader");
  await page.keyboard.press("Home");
  await player(page).evaluate((element: Player) => element.pause());
  await seek(page, 1_005_000);
  await player(page).evaluate((element: Player) => element.play());
  const question = page.getByRole("group", { name: "Make a prediction" });
  await expect(question).toBeVisible();
  await expect(page.locator(".under")).toContainText("the writes that n3 receives now?");
  return question;
}

test("a question holds the clock, and the run says what it bears out", async ({ page }) => {
  const question = await playToTheQuestion(page);
  const held = await time(page);
  await expect(page.getByText("on hold", { exact: true })).toBeVisible();
  await question.getByRole("button", { name: "They are committed" }).click();
  await expect(question).toHaveCount(0);
  await expect.poll(() => time(page)).toBeGreaterThan(held);
  await player(page).evaluate((element: Player) => element.pause());
  await seek(page, 2_199_000);
  await expect(page.locator(".under")).toContainText(
    "You predicted “They are committed”, but the answer is “They wait”.",
  );
  // It is asked once.
  await seek(page, 1_005_000);
  await player(page).evaluate((element: Player) => element.play());
  await expect.poll(() => time(page)).toBeGreaterThan(1_015_000);
  await expect(question).toHaveCount(0);
});

test("whoever does not guess plays on", async ({ page }) => {
  const question = await playToTheQuestion(page);
  await question.getByRole("button", { name: "Continue" }).click();
  await expect(question).toHaveCount(0);
  await player(page).evaluate((element: Player) => element.pause());
  await seek(page, 2_199_000);
  await expect(page.locator(".under")).not.toContainText("You predicted");
});

test("a goal is reached by a line of one's own, and that is kept", async ({ page }) => {
  await openPage(page, "./#goal-stale-read");
  await player(page).evaluate((element: Player) => element.pause());
  const goals = page.getByRole("region", { name: "Goals" });
  await expect(goals).toContainText("0 of 1 reached");
  await seek(page, 1_000_000);
  await player(page).evaluate((element: Player) => {
    element.apply("partition n1 n2 c1 | n3 n4 n5 c2");
  });
  await seek(page, 3_900_000);
  await expect(goals).toContainText("1 of 1 reached");
  await goals.getByRole("button", { name: /^reached at 1\.8/ }).click();
  await expect.poll(() => time(page)).toBeLessThan(2_000_000);
  await page.keyboard.press("Control+z");
  await expect(goals).toContainText("0 of 1 reached");
  await expect(goals).toContainText("reached in an earlier run");
});

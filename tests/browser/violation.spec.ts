// On a violation the run stops at the offending event and describes it. The explanation, the first
// cause, the fix and continuing are each one click away.
import type { Page } from "@playwright/test";
import { CATALOGUE, loadEngine } from "../../scripts/lib/engine.mjs";
import { chooseFromMore, openPage, showTab, type Player } from "./player.js";
import { expect, test } from "./test.js";

const Engine = await loadEngine();
const broken = CATALOGUE.find(({ name }) => name === "forgotten-vote")?.text ?? "";

/** The instant at which the engine itself finds the violation, virtual µs. */
function violationTime(): number {
  const engine = new Engine(broken);
  engine.seek(engine.end() ?? 10_000_000);
  return Number(engine.violation().time);
}

const player = (page: Page) => page.locator("happens-before");
const time = (page: Page) => player(page).evaluate((element: Player) => element.time);

/** Plays the scenario fast until it stops by itself. */
async function playToViolation(page: Page) {
  await openPage(page);
  await player(page).evaluate(
    (element: Player & { open(text: string, opening: object): void }, text) =>
      element.open(text, { playing: true, paceUs: 1_000_000 }),
    broken,
  );
  await expect(page.getByRole("button", { name: "Why?" })).toBeVisible({ timeout: 20_000 });
}

test("the run stops at the event and names the violated check @main", async ({ page }) => {
  await playToViolation(page);
  expect(await time(page)).toBe(violationTime());
  await expect(page.locator(".caption")).toContainText("Violated: Two leaders in term 2");
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  await expect(page.locator(".checks li").first()).toContainText("One leader per term");
  await expect(page.locator(".checks li").first()).toContainText("as the scenario expects");
  const verdicts = await player(page).evaluate(
    (element: Player & { verdicts: { plain: string; status: string }[] }) => element.verdicts,
  );
  expect(verdicts.find(({ plain }) => plain === "One leader per term")?.status).toBe("violated");
});

test("Why? names the cause and seeks to it", async ({ page }) => {
  await playToViolation(page);
  await page.keyboard.press("y");
  const dialog = page.getByRole("dialog", { name: "Why?" });
  await expect(dialog).toContainText("Election safety");
  await dialog.getByRole("button", { name: "Go to the first cause" }).click();
  await expect.poll(() => time(page)).toBeLessThan(violationTime());
});

test("the run can continue after a violation @long", async ({ page }) => {
  await playToViolation(page);
  const stopped = await time(page);
  await chooseFromMore(page, "Play on anyway");
  await expect.poll(() => time(page)).toBeGreaterThan(stopped);
});

test("the rule can be switched on again", async ({ page }) => {
  await playToViolation(page);
  await page.getByRole("button", { name: /votes on disk/ }).click();
  const text = () => player(page).evaluate((element: Player) => element.scenario);
  await expect.poll(text).not.toContain("with bug");
  await expect(page.getByRole("button", { name: "Why?" })).toBeHidden();
  await page.keyboard.press("Control+z");
  await expect.poll(text).toContain("with bug");
});

test("an unmet expectation is reported at the end, and an action extends the run @long", async ({
  page,
}) => {
  await openPage(page);
  await player(page).evaluate(
    (element: Player & { open(text: string, opening: object): void }, text) =>
      element.open(text, { playing: true, paceUs: 2_000_000 }),
    "protocol raft\nnodes 3\nend 1s\nexpect no leader\n",
  );
  await showTab(page, "checks");
  await expect(page.locator(".checks .summary")).toContainText("1 test failed");
  await expect(page.getByText("not met at 1.000 s")).toBeInViewport({ ratio: 1 });
  await player(page).evaluate((element: Player) => element.apply("crash n1"));
  await expect(page.locator(".toast")).toContainText("made the run longer");
  await expect(page.getByRole("button", { name: /^n1, .*(down|crashed)/ })).toBeVisible();
  await expect.poll(() => time(page)).toBeGreaterThan(1_010_000);
  await page.keyboard.press("Control+z");
  const scenario = await player(page).evaluate((element: Player) => element.scenario);
  expect(scenario).toBe("protocol raft\nnodes 3\nend 1s\nexpect no leader\n");
});

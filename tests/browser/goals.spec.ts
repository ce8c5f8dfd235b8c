// Questions and goals. A question holds the clock until the user answers or plays on, and the run
// then confirms the right answer. The user reaches a goal by adding a line, and that is saved.
import type { Page } from "@playwright/test";
import { openPage, PHONE, WIDE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const seek = (page: Page, timeUs: number) =>
  player(page).evaluate((element: Player, to) => {
    element.time = to;
  }, timeUs);
const time = (page: Page) => player(page).evaluate((element: Player) => element.time);

/** Plays from shortly before the network partition. */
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

test("a question holds the clock, and the run confirms the right answer", async ({ page }) => {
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
  // The question is asked only once.
  await seek(page, 1_005_000);
  await player(page).evaluate((element: Player) => element.play());
  await expect.poll(() => time(page)).toBeGreaterThan(1_015_000);
  await expect(question).toHaveCount(0);
});

test("the user can play on without answering @long", async ({ page }) => {
  const question = await playToTheQuestion(page);
  await question.getByRole("button", { name: "Continue" }).click();
  await expect(question).toHaveCount(0);
  await player(page).evaluate((element: Player) => element.pause());
  await seek(page, 2_199_000);
  await expect(page.locator(".under")).not.toContainText("You predicted");
});

test("a goal is reached by adding a line, and the progress is saved", async ({ page }) => {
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

const STORE = `protocol dynamo
nodes 2
set n 2
set r 2
set w 2
client c1 at n1 every 400ms put x
client c2 at n2 every 400ms get x
end 3s
goal "Partition n1 from n2." after 1 too-few
# requires: partition, cut
# explanation: It gives up availability.
# explanation if cut: One cut link is a partition too.
`;

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const apply = (page: Page, action: string) =>
  player(page).evaluate((element: Player, it) => element.apply(it), action);
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);

async function openScenario(page: Page, text: string) {
  await openPage(page, "./#leader-dies");
  await player(page).evaluate((element: Player, it) => void (element.scenario = it), text);
  await expect(page.locator(".task").first()).toBeAttached();
}

test("a crash does not count as a partition, and the explanation follows the run @long", async ({
  page,
}) => {
  await openScenario(page, STORE);
  await seek(page, 600_000);
  await apply(page, "crash n2");
  await seek(page, 2_900_000);
  const goals = page.getByRole("region", { name: "Goals" });
  await expect(goals).toContainText(/This run does not count\..*partition/s);
  await expect(goals).toContainText("0 of 1 reached");
  await expect(goals).not.toContainText("It gives up availability.");
  await button(page, "Start over").click();
  expect(await scenario(page)).toBe(STORE);
  await seek(page, 600_000);
  await apply(page, "cut n1--n2");
  await seek(page, 2_900_000);
  await expect(goals).toContainText("1 of 1 reached");
  await expect(goals).toContainText("One cut link is a partition too.");
});

test("a late right answer counts, because the run is extended automatically @long", async ({
  page,
}) => {
  await openScenario(page, STORE);
  await seek(page, 2_950_000);
  await apply(page, "partition n1 c1 | n2 c2");
  await page.getByRole("combobox", { name: "Playback speed" }).selectOption("1000000");
  await player(page).evaluate((element: Player) => element.play());
  await expect(page.getByText("It gives up availability.").first()).toBeVisible({
    timeout: 60_000,
  });
  expect(await time(page)).toBeGreaterThan(3_000_000);
});

const LINKS = `protocol raft
nodes 3
client c1
end 2s
goal "Try the links." after 9 crash
# hint: [A](set heartbeat) [B](bug forget-vote) [C](setting duplicate) [D](tell n2 lies) [I](tell n2 members) [E](partition) [F](request c1) [G](at 250ms) [H](tab checks)
`;

for (const size of [WIDE, PHONE])
  test(`a hint's link opens the control that it names, ${size.width} px wide @long`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await openScenario(page, LINKS);
    if (size === WIDE) await button(page, "Show the goal").click();
    await button(page, "Show a hint").click();
    const focused = page.locator("happens-before :focus");
    for (const [link, name] of [
      ["A", /^heartbeat/],
      ["B", /^forget-vote/],
      ["C", /^Duplicated messages/],
      ["D", /^Traitor: lie/],
    ] as const) {
      await button(page, link).click();
      await expect(focused).toHaveAccessibleName(name);
      await expect(focused).toBeInViewport();
      if (size === PHONE || link === "D") await page.keyboard.press("Escape");
    }
    if (await page.getByRole("menu").isVisible()) await page.keyboard.press("Escape");
    for (const [link, name] of [
      ["E", /^Partition/],
      ["F", /^Operations/],
      ["I", /^Operations/],
    ] as const) {
      await button(page, link).press("Enter");
      await expect(page.getByRole("dialog", { name })).toContainText("Try the links.");
      await page.keyboard.press("Escape");
    }
    await button(page, "G").click();
    await apply(page, "crash n1");
    expect(await scenario(page)).toContain("at 250ms crash n1");
    await button(page, "H").click();
    await expect(page.getByRole("tab", { name: "Checks", selected: true })).toBeFocused();
    await expect(page.getByRole("region", { name: "Current task" })).toBeInViewport();
  });

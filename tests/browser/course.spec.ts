// The course, the glossary and challenges, with the small course in the folder `course`.
import type { Page } from "@playwright/test";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { axeViolations } from "./accessibility.js";
import { openPage, openWholeLesson, PHONE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const { course } = compileCourse("tests/browser/course");

const player = (page: Page) => page.locator("happens-before");
const button = (page: Page, name: string) => page.getByRole("button", { name });
const current = (page: Page) => page.locator(".stop.current");
const time = (page: Page) => player(page).evaluate((element: Player) => element.time);
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);
const boxOf = (page: Page, selector: string) =>
  page.locator(selector).evaluate((element) => {
    const { y, height } = element.getBoundingClientRect();
    return { y, height };
  });
const playTo = (page: Page, timeUs: number) =>
  player(page).evaluate((element: Player, to) => {
    element.pause();
    element.time = to;
  }, timeUs);

test.beforeEach(({ page }) =>
  page.route(/course-content.*\.js$/, (route) =>
    route.fulfill({
      contentType: "text/javascript",
      body: `export default ${JSON.stringify(course)}`,
    }),
  ),
);

test("a lesson is read, predicted and tried, and progress is kept until it is reset @main", async ({
  page,
}) => {
  await page.goto("./#course");
  await page.getByRole("link", { name: "Start: Elections" }).click();
  await button(page, "Contents").click();
  const lesson = page.getByRole("tabpanel", { name: "Lesson" });
  await lesson.getByRole("link", { name: "timeouts" }).click();
  await expect(page.getByRole("note", { name: "Timeout" })).toContainText("How long a node waits");
  await page.keyboard.press("Escape");
  await expect(lesson.getByRole("link", { name: "timeouts" })).toBeFocused();
  await expect(lesson).not.toContainText("A majority is still up");
  await button(page, "They wait for it").press("Space");
  await expect(lesson).toContainText(/Not quite\.\s*A majority is still up/);

  await playTo(page, 999_000);
  await expect(lesson).toContainText("The first server to time out got a majority");
  await button(page, "Continue").click();
  await button(page, "Continue").click();
  await expect(lesson).toContainText("The run is back at its start");
  expect(await time(page)).toBe(0);
  await expect(lesson).not.toContainText("The other two are still a majority.");
  await player(page).evaluate((element: Player) => element.apply("crash n2"));
  await playTo(page, 999_000);
  await expect(lesson).toContainText("1 of 1 done");
  await expect(lesson).not.toContainText("Lesson complete");
  await expect(current(page)).toContainText("The other two are still a majority.");
  await expect(page.getByText("All goals reached")).toHaveCount(0);
  await expect(page.locator(".toast")).not.toContainText("Crash a server");
  await button(page, "Continue").click();
  await expect(current(page)).toContainText("A cluster of three survives one crash.");
  await lesson.getByRole("link", { name: "Next step: The leader dies" }).click();
  await expect(page).toHaveURL(/#course\/elections\/2$/);
  await expect(lesson).toContainText("Watch the leader crash.");
  await playTo(page, 5_000_000);
  await button(page, "Continue").click();
  await button(page, "Continue").click();
  await expect(current(page)).toContainText(/A majority can replace its leader.\s+Lesson complete/);
  await expect(lesson.getByText("Lesson complete")).toHaveCount(1);
  await expect(lesson.getByRole("link", { name: "Next: Two primaries" })).toBeFocused();

  await page.reload();
  await button(page, "Contents").click();
  const outline = page.getByRole("navigation", { name: "Course outline" });
  await expect(outline).toContainText("1 of 2 done");
  await lesson.getByRole("link", { name: /^1 Crash a server/ }).click();
  await expect(lesson).toContainText("Not quite.");
  await expect(lesson).toContainText("The other two are still a majority.");
  await outline.getByRole("link", { name: "Course" }).click();
  await expect(page.getByRole("link", { name: "Continue: Elections" })).toBeVisible();
  await expect(page.getByText("1 question that you missed will come back")).toBeVisible();
  await button(page, "Reset progress").click();
  await button(page, "Yes, reset").click();
  await expect(page.getByRole("link", { name: "Start: Elections" })).toBeVisible();
});

test("a lesson ends on its takeaway, with real systems and what to read folded under it", async ({
  page,
}) => {
  await openPage(page, "./#course/elections/2");
  await button(page, "Continue").click();
  await expect(page.getByText("A majority can replace")).toHaveCount(0);
  await button(page, "Skip").last().click();
  await expect(current(page).getByRole("heading")).toHaveText(["Takeaway"]);
  await expect(current(page).locator("summary")).toContainText(["In real systems", "Read next"]);
  await expect(page.getByText("Bridging Theory and Practice")).toBeHidden();
  await page.getByText("Other sources").click();
  await expect(page.getByText("Bridging Theory and Practice")).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);

  await current(page).getByText("In real systems").click();
  const opened = page.waitForEvent("popup");
  await current(page).getByRole("link", { name: "Raft", exact: true }).click();
  const model = await opened;
  await expect(model.getByRole("heading")).toHaveText("Raft: what the model simplifies");
  expect((await page.request.get(new URL("../icon.svg", model.url()).href)).ok()).toBe(true);
});

test("an optional lesson is marked, and an unsolved challenge hides its takeaway @long", async ({
  page,
}) => {
  await page.goto("./#course");
  await expect(page.getByText("The course leaves out batch processing")).toBeVisible();
  await page.getByRole("link", { name: "Two primaries (optional)" }).click();
  const challenge = page.getByRole("tabpanel", { name: "Challenge" });
  await expect(challenge).toContainText("This lesson is optional.");
  await expect(challenge).not.toContainText("Takeaway");
});

test("passages move the picture, and follow it", async ({ page }) => {
  await openPage(page, "./#course/elections");
  await expect(current(page)).toContainText("Three servers are running.");
  expect(await time(page)).toBe(20_000);
  await expect(page.getByRole("link", { name: /^Next step/ })).toHaveCount(0);
  await button(page, "Continue").press("Enter");
  await expect(current(page)).toContainText("One of them has won the election.");
  await expect.poll(() => time(page)).toBe(400_000);
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  await expect(button(page, "Continue")).toBeFocused();

  await page.getByText("Three servers are running.").click();
  expect(await time(page)).toBe(20_000);
  await playTo(page, 390_000);
  await expect(current(page)).toContainText("Three servers are running.");
  await player(page).evaluate((element: Player) => element.play());
  await expect(current(page)).toContainText("One of them has won the election.");
});

test("a passage shows the original run, and the reader's own is kept @long", async ({ page }) => {
  await openWholeLesson(page, "./#course/elections");
  await player(page).evaluate((element: Player) => element.apply("pause n1"));
  await expect(page.getByText("this passage may not match the picture")).toBeVisible();
  await button(page, "Show the run at 0.400 s").click();
  await expect.poll(() => time(page)).toBe(400_000);
  expect(await scenario(page)).not.toContain("pause n1");
  await button(page, "Back to my run").click();
  expect(await scenario(page)).toContain("pause n1");
  await expect(current(page)).toContainText("Crash a server.");
});

test("the task stays in view beside the settings, clear of toasts @long", async ({ page }) => {
  await openPage(page, "./#course/failover-challenge");
  await page.getByRole("tab", { name: "Settings" }).click();
  const task = page.getByRole("region", { name: "Current task" });
  await expect(task.getByText("Make two primaries.")).toBeInViewport({ ratio: 1 });
  await player(page).evaluate((element: Player) => element.apply("crash n3"));
  const [toast, panel] = [await boxOf(page, ".toast"), await boxOf(page, ".panel")];
  expect(toast.y + toast.height).toBeLessThanOrEqual(panel.y);
  await expect(page.locator(".actions")).not.toContainText("Write");
});

test("a skip link leads to the player's controls @long", async ({ page }) => {
  await openPage(page, "./#course/elections");
  await page.keyboard.press("Tab");
  await expect(button(page, "Skip to the player's controls")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeFocused();
});

test("on a phone, the current passage or task is below the picture, whole @long", async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await openPage(page, "./#course/elections");
  const card = page.getByRole("region", { name: "Lesson" });
  const expectBelowPicture = async (words: string) => {
    await expect(card.getByText(words)).toBeInViewport({ ratio: 1 });
    const [picture, text] = [await boxOf(page, ".picture"), await boxOf(page, ".guide-card")];
    expect(picture.height).toBeGreaterThan(240);
    expect(picture.y + picture.height).toBeLessThanOrEqual(text.y);
  };
  await expectBelowPicture("A cluster has one");
  await expect(page.locator(".panel")).toBeHidden();
  await button(page, "Continue").click();
  await expectBelowPicture("Three servers are running.");
  await button(page, "Continue").click();
  await expect.poll(() => time(page)).toBe(400_000);
  await button(page, "Continue").click();
  await button(page, "They elect a new leader").click();
  // This question is not about the run.
  await expect(card.getByText("A majority is still up")).toBeInViewport({ ratio: 1 });
  await expect(page.locator(".picture")).toBeHidden();
  await button(page, "Continue").click();
  await expectBelowPicture("The first server to time out");
  await button(page, "Continue").click();
  await expectBelowPicture("Crash a server.");
  await page.keyboard.press("s");
  await expect(page.getByRole("dialog")).toContainText("Your task: Crash a server.");
  await page.keyboard.press("Escape");
  await button(page, "Show a hint").click();
  await button(page, "a server's menu").click();
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await playTo(page, 999_000);
  await expectBelowPicture("The other two are still a majority.");
  expect(await axeViolations(page)).toEqual([]);
});

test("on a phone, a challenge gives hints and a solution, which is recorded as such @long", async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await openPage(page, "./#course/failover-challenge");
  const challenge = page.getByRole("region", { name: "Challenge" });
  expect(await scenario(page)).not.toMatch(/hint|wrong|explanation/);
  await button(page, "Continue").click();
  await button(page, "Show a hint").click();
  await expect(challenge).toContainText("A backup takes over");
  await expect(challenge).not.toContainText("Cut n1 off");
  for (const name of ["Show another hint", "Show the solution", "Run the solution"])
    await button(page, name).click();
  await playTo(page, 3_000_000);
  await expect(challenge).toContainText("n2 heard nothing and took over");
  await expect(challenge).not.toContainText("Challenge complete");
  await button(page, "Continue").click();
  await expect(challenge).toContainText("Challenge complete");
  await expect(challenge).toContainText("A backup cannot tell a partition from a crash.");
  await challenge.getByRole("button", { name: "Back", exact: true }).click();
  // The violation is what the task has asked for.
  await expect(page.locator(".stage.violated")).toHaveCount(0);
  await expect(challenge).toContainText("with the given solution");
  await expect.poll(() => page.evaluate(() => window.history.state?.timeUs)).toBe(3_000_000);
  await page.reload();
  await expect(challenge).toContainText(/reached at .* with the given solution/s);

  await button(page, "show all of the text").click();
  await button(page, "Start over").click();
  await expect(challenge).toContainText("not yet on your own");
  await playTo(page, 1_000_000);
  await player(page).evaluate((element: Player) => element.apply("partition n1 c1 | n2 n3"));
  await playTo(page, 3_000_000);
  await expect(challenge).toContainText("reached at");
  await expect(challenge).not.toContainText("given solution");
});

test("a scenario outside the course has hints too, and its source gives nothing away @long", async ({
  page,
}) => {
  await openPage(page, "./#leader-dies");
  await player(page).evaluate((element: Player) => {
    element.scenario = `protocol raft
when leader say "Who leads?" ask "Who?" "n1" "n2" # run: any
when crash say "Gone." bears out "n1" # run: any
goal "Crash a server." answered 0 after 1 crash
# hint: Click one.`;
  });
  await button(page, "Show the goal").click();
  await button(page, "Show a hint").click();
  await expect(page.getByRole("region", { name: "Goals" })).toContainText("Click one.");
  await page.getByRole("tab", { name: "Overview" }).press("ArrowRight");
  const source = page.getByRole("tabpanel", { name: "Scenario" });
  await expect(source).toContainText('"Gone."');
  await expect(source).not.toContainText(/bears out|# hint/);
  await page.keyboard.press("t");
  await expect(source.getByRole("textbox")).toContainText('bears out "n1"');
  await expect(source.getByRole("textbox")).not.toContainText("# run:");
});

test("the glossary finds a synonym and links to lessons and scenarios", async ({ page }) => {
  await page.goto("./#glossary/timeout");
  await expect(page.getByRole("article").last()).toBeFocused();
  await page.getByRole("searchbox").fill("coordinator");
  await expect(page.getByRole("article")).toHaveCount(1);
  await expect(page.getByRole("article").locator('[href="#leader-dies"]')).toBeVisible();
  await page.getByRole("link", { name: "Elections" }).click();
  await expect(page.getByRole("heading", { name: "Elections" })).toBeVisible();
  await page.goto("./#course/nothing");
  await expect(page.locator(".toast")).toContainText("no lesson called “nothing”");
});

test("axe finds nothing in a lesson or on a page @long", async ({ page }) => {
  test.slow();
  const addresses = ["course/elections", "course", "scenarios/primary", "glossary", "about"];
  for (const address of [...addresses, "playlist"]) {
    await page.goto(`./#${address}`);
    await expect(page.locator(".guide-title:visible, .page h1")).toBeVisible();
    expect(await axeViolations(page), address).toEqual([]);
  }
});

// The course, the glossary and challenges, with the small course in the folder `course`.
import { AxeBuilder } from "@axe-core/playwright";
import { expect, test, type Page } from "@playwright/test";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { openPage, PHONE, type Player } from "./player.js";

const { course } = compileCourse("tests/browser/course");

const player = (page: Page) => page.locator("happens-before");
const button = (page: Page, name: string) => page.getByRole("button", { name });
const playTo = (page: Page, timeUs: number) =>
  player(page).evaluate((element: Player, time) => {
    element.pause();
    element.time = time;
  }, timeUs);

test.beforeEach(({ page }) =>
  page.route(/course-content.*\.js$/, (route) =>
    route.fulfill({
      contentType: "text/javascript",
      body: `export default ${JSON.stringify(course)}`,
    }),
  ),
);

test("a lesson is read, predicted and tried, and progress is kept until it is reset", async ({
  page,
}) => {
  await page.goto("./#course");
  await page.getByRole("link", { name: "Start: Elections" }).click();
  const lesson = page.getByRole("tabpanel", { name: "Lesson" });
  await lesson.getByRole("link", { name: "timeouts" }).click();
  await expect(page.getByRole("note", { name: "Timeout" })).toContainText("How long a node waits");
  await page.keyboard.press("Escape");
  await expect(lesson.getByRole("link", { name: "timeouts" })).toBeFocused();
  await expect(lesson).not.toContainText("A majority is still up");
  await button(page, "They wait for it").press("Space");
  await expect(lesson).toContainText(/Not quite\.\s*A majority is still up/);

  await player(page).evaluate((element: Player) => element.apply("crash n2"));
  await playTo(page, 999_000);
  await expect(lesson).toContainText("2 of 3 done");
  await lesson.getByRole("link", { name: "Next step: The leader dies" }).click();
  await expect(page).toHaveURL(/#course\/elections\/2$/);
  await expect(lesson).toContainText("Watch the leader crash.");
  await playTo(page, 5_000_000);
  await expect(lesson).toContainText("Lesson complete");
  // The stage offers what is next only while the lesson, which has the same link, is out of view.
  const offer = page.locator(".stage").getByRole("link");
  await expect(offer).toHaveCount(0);
  await page.getByRole("tab", { name: "Lesson" }).click();
  await expect(offer).toHaveAccessibleName("Next: Two primaries");

  await page.reload();
  const outline = page.getByRole("navigation", { name: "Course outline" });
  await expect(outline).toContainText("1 of 2 done");
  await expect(lesson).toContainText("Not quite.");
  await outline.getByRole("link", { name: "Course" }).click();
  await expect(page.getByRole("link", { name: "Continue: Two primaries" })).toBeVisible();
  await button(page, "Reset progress").click();
  await button(page, "Yes, reset").click();
  await expect(page.getByRole("link", { name: "Start: Elections" })).toBeVisible();
});

test("on a phone, a challenge gives hints and a solution, and its violation is a win", async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await openPage(page, "./#course/failover-challenge");
  const challenge = page.getByRole("tabpanel", { name: "Challenge" });
  expect(await player(page).evaluate(({ scenario }: Player) => scenario)).not.toContain("hint");
  await button(page, "Show a hint").click();
  await expect(challenge).toContainText("A backup takes over");
  await expect(challenge).not.toContainText("Cut n1 off");
  for (const name of ["Show another hint", "Show the solution", "Run the solution"])
    await button(page, name).click();
  await expect(challenge).toBeHidden();
  await playTo(page, 3_000_000);
  await expect(page.locator(".caption")).toContainText("Goal reached:");
  await expect(page.locator(".stage.violated")).toHaveCount(0);
  await button(page, "All goals reached").click();
  await expect(challenge).toContainText("Challenge complete");
});

test("a scenario outside the course has hints too, and its source gives nothing away", async ({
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

test("axe finds nothing in a lesson or on a page", async ({ page }) => {
  test.slow();
  const addresses = ["course/elections", "course", "scenarios/primary", "glossary", "about"];
  for (const address of [...addresses, "playlist"]) {
    await page.goto(`./#${address}`);
    await expect(page.locator(".outline:visible, .page h1")).toBeVisible();
    const { violations } = await new AxeBuilder({ page }).setLegacyMode(true).analyze();
    const found = violations.map(({ id, nodes }) => [id, nodes[0]?.html]);
    expect(found, address).toEqual([]);
  }
});

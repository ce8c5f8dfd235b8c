// A learner follows the routes by their controls, with a wrong answer first.
import type { Page } from "@playwright/test";
import { compileCourse } from "../../scripts/build/course/compile.js";
import type { HappensBefore } from "../../web/player/element/player.js";
import { labStageOf, WATCH, withSolution } from "../../web/player/scenario/tasks.js";
import { Itinerary } from "../../web/site/course/itinerary.js";
import type { Lesson, LessonTask, Step } from "../../web/site/course/model.js";
import { partsOfGoal } from "../../web/site/guides/goal-parts.js";
import { playedTaskOf } from "../../web/site/guides/sequence.js";
import { openPage, type Player, WIDE } from "./player.js";
import { expect, test } from "./test.js";

const { course } = compileCourse();
const SMALL_PHONE = { width: 390, height: 664 };
const shown = (page: Page, selector: string) => page.locator(`${selector} >> visible=true`);
const current = (page: Page) => shown(page, ":is(.stop.current, .card-body)");
const main = (page: Page) => shown(page, ".reading-buttons .primary").first();

async function choose(page: Page, { choices = [], mistakes = [], solution }: LessonTask) {
  const option = (name = "") => current(page).getByRole("button", { name, exact: true });
  const wrong = choices.find(({ edits }) => mistakes.some((it) => it.edits === edits));
  await option(wrong?.label).click();
  const sentence = mistakes.find(({ edits }) => edits === wrong?.edits)?.sentence ?? "";
  await expect(current(page).locator(".miss")).toContainText(sentence.split("{node}").at(-1) ?? "");
  await expect(current(page).locator(".miss")).toBeInViewport();
  await option(choices.find(({ edits }) => edits === solution)?.label).click();
}

/** Tries the positions from left to right, with the switch on if there is one. */
async function drag(page: Page) {
  const slider = current(page).getByRole("slider");
  await slider.press("End");
  await slider.press("Home");
  for (const flip of await current(page).getByRole("switch").all()) await flip.check();
  await expect(async () => {
    await expect(current(page).locator(".task.done"))
      .toBeVisible({ timeout: 500 })
      .catch(async (error: unknown) => {
        await slider.press("PageUp");
        throw error;
      });
  }).toPass({ intervals: [0] });
}

async function replaceText(page: Page, name: string, text: string) {
  await page.getByRole("textbox", { name }).press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
}

async function perform(page: Page, step: Step, task: LessonTask) {
  if (task.choices) await choose(page, task);
  else if (task.isDragged) await drag(page);
  else if (task.program) {
    await main(page).click();
    await replaceText(page, "The node's JavaScript", task.program);
    const name = labStageOf(task) ? "Test all seeds" : "Run";
    await page.getByRole("button", { name, exact: true }).first().click();
  } else if (task.solution === WATCH) {
    await main(page).click();
    if (!step.isFigureOnly) await shown(page, ".timeline").press("End");
  } else {
    await main(page).press("t");
    await replaceText(page, "Scenario source", withSolution(step.text, task.solution));
  }
  await expect(shown(page, ".task.done").filter({ hasText: partsOfGoal(task)[0] })).toHaveCount(1, {
    timeout: task.program ? 400_000 : 60_000,
  });
  if (task.choices) await expect(page.locator(".violated-word")).toHaveCount(0);
  const answer = task.question?.options[task.question.answer];
  if (answer) await current(page).getByRole("button", { name: answer, exact: true }).click();
}

/** Presses the main button until it leads out of the step, and does what each stop asks. */
async function follow(page: Page, lesson: Lesson, step: Step) {
  const open = new Set(step.tasks.filter((task) => task !== playedTaskOf(lesson, step)));
  for (;;) {
    const goals = await current(page).locator(".task-text").allInnerTexts();
    const task = [...open].find((own) => goals.some((it) => it.startsWith(partsOfGoal(own)[0])));
    if (task) {
      open.delete(task);
      const isDone = await current(page).locator(".task.done").isVisible();
      if (task.choices) expect(isDone, `${task.goal} was done unseen`).toBe(false);
      if (!isDone || task.question) await perform(page, step, task);
    } else if ((await main(page).innerText()) === "Choose an answer")
      await current(page).locator(".option").first().click();
    else if ((await main(page).getAttribute("href")) !== null) return open.size;
    else await main(page).click();
  }
}

// With a mouse, a window as low as a phone scrolls instead.
test.use({ hasTouch: true });

for (const [size, viewport] of [
  ["wide", WIDE],
  ["on a phone", SMALL_PHONE],
] as const)
  for (const route of course.routes) {
    const itinerary = new Itinerary(course, route);
    for (const [place, lesson] of itinerary.lessons.entries()) {
      const isQuick = route === course.routes[0] && place === 0;
      const tag = isQuick ? "" : " @long";
      test(`${route.name}: ${lesson.name} can be done ${size}${tag}`, async ({ page }) => {
        test.slow(!isQuick);
        await page.setViewportSize(viewport);
        await page.emulateMedia({ reducedMotion: "reduce" });
        await openPage(page, `./${itinerary.addressOf(lesson)}`);
        const steps = itinerary.stepsOf(lesson);
        for (const step of steps) {
          // A step without tasks has no goal to wait for.
          await expect
            .poll(() =>
              page.locator("happens-before").evaluate((it: HappensBefore) => it.guide?.summary),
            )
            .toBe(step.title);
          await expect
            .poll(() => page.locator("happens-before").evaluate((it: Player) => it.scenario))
            .toContain(step.tasks[0]?.goal.split('"')[0] ?? "");
          expect(await follow(page, lesson, step), `tasks that ${step.title} never showed`).toBe(0);
          if (step === steps.at(-1)) await expect(shown(page, ".success")).toHaveCount(1);
          else await main(page).click();
        }
        // The steps that the route skips are not needed for the lesson to count in the course.
        await page.goto("./#course");
        await expect(page.locator(".course-state")).toContainText("1 of");
      });
    }
  }

test("a route ends with its rules and the other routes @long", async ({ page }) => {
  await openPage(page, "./#route/essentials/fencing-tokens/3");
  await page.goto("./#recap/essentials");
  await expect(page.locator(".recap li")).toHaveCount(12);
  await expect(page.locator(".recap li").first()).toContainText("timeout");
  await expect(page.getByRole("link", { name: /^Kafka/ })).toBeVisible();
});

test("the first lesson plays without the catalogue", async ({ page }) => {
  const asked: string[] = [];
  page.on("request", (request) => asked.push(request.url()));
  await openPage(page, "./#start");
  expect(asked).toContainEqual(expect.stringContaining("course-content"));
  expect(asked).not.toContainEqual(expect.stringContaining("/catalogue-"));
});

test("a lesson shows its text and a still at once, and fetches only its own engine", async ({
  page,
}) => {
  for (const [address, engine] of [
    ["no-reply", "happens_before"],
    ["quorums", "full_engine"],
  ]) {
    const asked: string[] = [];
    await page.goto("about:blank");
    await page.route("**/*.wasm.gz", (request) => void asked.push(request.request().url()));
    await page.goto(`./#course/${address}`);
    await expect(page.locator(".stop.current")).toBeVisible();
    await expect(page.locator("img.awaited")).toBeVisible();
    await expect.poll(() => asked).toEqual([expect.stringContaining(`/${engine}_bg`)]);
    await page.unrouteAll();
  }
});

// When a lesson is done, and where a reader goes on.
import { afterEach, expect, test, vi } from "vitest";
import { Itinerary } from "../../web/site/course/itinerary.js";
import { courseWith, lessonWith, openBrowser, stepWith, taskWith } from "../course-parts.js";

const solve = stepWith("Solve", "", [taskWith("Win.")]);
const watch = stepWith("Watch", "", [{ ...taskWith("Look."), solution: "watch" }]);
const more = stepWith("More", "", [taskWith("Win again.")]);
const [one, two] = [lessonWith("one", [solve, watch]), lessonWith("two", [solve, watch, more])];
const stages = [
  { lesson: "one", label: "", terms: [] },
  { lesson: "two", label: "", terms: [], skipped: ["More"] },
];
const course = courseWith(
  [one, two],
  [{ name: "short", title: "", summary: "", keywords: [], stages }],
);
const [whole, short] = [new Itinerary(course), new Itinerary(course, course.routes[0])];

afterEach(() => vi.unstubAllGlobals());

test("a lesson is done once its tasks are solved and the route's last step is reached", async () => {
  const { progress } = await openBrowser();
  const doneIn = () => [short, whole].map((it) => progress.isDoneIn(it, two));
  progress.addTask(two, solve, "Win.");
  expect(doneIn()).toEqual([false, false]);
  progress.addTask(two, watch, "Look.");
  expect([...doneIn(), progress.isDone(two)]).toEqual([true, true, false]);
  progress.reach(one, watch);
  expect(progress.isDone(one)).toBe(false);
  progress.addTask(one, solve, "Win.");
  expect(progress.isDone(one)).toBe(true);
});

test("a lesson that an earlier release called done stays done when it is solved again", async () => {
  const { progress } = await openBrowser(
    new Map([["happens-before.course", '{"one/Solve/Win.":""}']]),
  );
  expect(progress.isDone(one)).toBe(true);
  progress.addTask(one, solve, "Win.", { scenario: "seed 2", usedSolution: false });
  expect(progress.isDone(one)).toBe(true);
});

test("the reader goes on where they were, and at the next lesson only after the takeaway", async () => {
  const { progress, notePlace, startAddress, hasBegunCourse } = await openBrowser();
  expect([hasBegunCourse(), startAddress(course)]).toEqual([false, "#route/short/one"]);
  notePlace("short", "one/Watch", true);
  expect([hasBegunCourse(), startAddress(course)]).toEqual([true, "#route/short/one/2"]);
  progress.addTask(one, solve, "Win.");
  progress.addTask(one, watch, "Look.");
  expect(startAddress(course)).toBe("#route/short/two");
  notePlace("short", "one/Watch", false);
  expect(startAddress(course)).toBe("#route/short/one/2");
});

test("each route and assignment has its own place, and the home page leads to the latest", async () => {
  const { notePlace, startAddress, resumptionIn } = await openBrowser();
  notePlace("short", "two/Watch", false);
  notePlace("Week 3:two", "two/More", false);
  expect(startAddress(course)).toBe("#route/Week%203:two/two/3");
  expect(resumptionIn(short)?.href).toBe("#route/short/two/2");
  notePlace("", "gone/Gone", false);
  expect(startAddress(course)).toBe("#route/Week%203:two/two/3");
});

// A missed prediction is asked again until it is answered correctly. An assignment is encoded
// entirely in its name.
import { afterEach, expect, test, vi } from "vitest";
import { assignmentName, Itinerary } from "../../web/site/course/itinerary.js";
import type { Lesson } from "../../web/site/course/model.js";
import { routeOf } from "../../web/site/common/routes.js";
import { lessonWith, openBrowser, stepWith, taskWith } from "../course-parts.js";

const step = stepWith("Step", "", [taskWith("Do it.")]);
const lesson = (name: string): Lesson => ({
  ...lessonWith(name, [step, stepWith("Another step", "", [])]),
  prediction: {
    step: 0,
    question: [],
    options: ["No", "Yes"],
    was: [],
    answer: 1,
    explanation: [],
  },
});
const [one, two] = [lesson("one"), lesson("two")];

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

async function afterAMiss(stored?: Map<string, string>) {
  const browser = await openBrowser(stored);
  browser.progress.answer(one, "No");
  return browser;
}

test("a missed prediction waits for another lesson, and returns until it is right", async () => {
  const { progress, noteAnswer, dueAmong, missedAmong } = await afterAMiss();
  noteAnswer(one, 0, "one");
  expect([missedAmong([one, two]), dueAmong([one, two])]).toEqual([[one], []]);
  progress.addTask(two, step, "Do it.");
  expect(dueAmong([one, two])).toEqual([one]);
  noteAnswer(one, 0);
  expect(dueAmong([one])).toEqual([]);
  vi.useFakeTimers({ now: Date.now() + 3_600_001 });
  expect(dueAmong([one])).toEqual([one]);
  noteAnswer(one, 1);
  expect(missedAmong([one])).toEqual([]);
  expect(progress.answerTo(one), "the teacher still sees the first answer").toBe(0);
});

test.each([undefined, "{", "[7]", '{"one":null}'])(
  "a miss is due at once if its record is %s",
  async (record) => {
    const stored = new Map(record === undefined ? [] : [["happens-before.review", record]]);
    expect((await afterAMiss(stored)).dueAmong([one])).toEqual([one]);
  },
);

const opened = (address = "") => routeOf(new URL(address, "https://example.org").hash);

test.each(["Week 3", "a/b: 100% #1, <b>?", "第3週 🎓"])(
  "the assignment %s survives its link",
  (title) => {
    const chapters = [{ number: 1, title: "", introduction: "", lessons: [one, two] }];
    const course = { chapters, routes: [], semester: [], terms: [] };
    const name = assignmentName(title, ["two", "gone", "one", "two"]);
    const assignment = Itinerary.called(course, name);
    expect(assignment).toMatchObject({ title, lessons: [two, one], missing: ["gone"] });
    expect(opened(assignment?.href)).toEqual({ kind: "page", name: "route", detail: name });
    const place = { kind: "lesson", name: "one", place: 1, via: name };
    expect(opened(assignment?.addressOf(one, one.steps[1]))).toEqual(place);
  },
);

import { afterEach, expect, test, vi } from "vitest";
import { lessonWith, stepWith, taskWith } from "../course-parts.js";
import { codeOf } from "../../web/player/scenario/program.js";
import { keep, versionsOf } from "../../web/shared/versions.js";
import type { Lesson, Step } from "../../web/site/course/model.js";
import { codeSlotOf, savedCode } from "../../web/site/course/saved-code.js";

const stepCalled = (title: string, was: string[] = []) =>
  stepWith(title, "protocol maelstrom\n| starter();\n", [
    { ...taskWith("Pass.", was), solution: "program a.js", program: "solved();\n" },
  ]);

const [first, second, third] = [stepCalled("a"), stepCalled("b"), stepCalled("c")];
const lessonCalled = (name: string) => lessonWith(name, [first, second, third]);

const setCodeOfStep = (lesson: Lesson, step: Step, code: string) =>
  keep(codeSlotOf(lesson, step).keys[0], code);

afterEach(() => vi.unstubAllGlobals());

test("a program keeps its indentation and blank lines", () => {
  expect(codeOf("at 1s partition n0 | n1\r\n| {\r\n|\r\n|   a | b;\r\n| }\r\nend 2s")).toBe(
    "{\n\n  a | b;\n}",
  );
});

test("code carries over to later steps, and neither the starter nor the solution counts as the reader's", () => {
  const lesson = lessonCalled("stored");
  const all = () => lesson.steps.map((step) => savedCode(lesson, step));
  const slot = codeSlotOf(lesson, second);
  expect(["mine();", "starter();", "solved();", ""].filter((it) => !slot.isGiven(it))).toEqual([
    "mine();",
  ]);
  setCodeOfStep(lesson, second, "mine();");
  expect(all()).toEqual([undefined, "mine();", "mine();"]);
  setCodeOfStep(lesson, third, "better();");
  expect(all()).toEqual([undefined, "mine();", "better();"]);
});

test("only a lab's stages take code from earlier lessons", () => {
  const stage = { ...first, tasks: [{ ...taskWith("Pass."), rules: ["challenge: raft-1"] }] };
  const [one, two] = [lessonWith("one", [stage]), lessonWith("two", [stage])];
  const [three, other] = [lessonWith("three", [stage]), lessonCalled("other")];
  setCodeOfStep(one, stage, "store();");
  setCodeOfStep(other, second, "echo();");
  expect(savedCode(three, stage, [one, two, other])).toBe("store();");
  expect(savedCode(other, first, [one, two])).toBeUndefined();
  setCodeOfStep(two, stage, "elect();");
  expect(savedCode(three, stage, [one, two])).toBe("elect();");
  expect(savedCode(one, stage, [])).toBe("store();");
});

test("without storage, code lasts as long as the page", () => {
  const lesson = lessonCalled("forbidden");
  setCodeOfStep(lesson, first, "mine();");
  expect(savedCode(lesson, first)).toBe("mine();");
});

test("code that was saved under a step's former title opens, and stays stored", () => {
  const stored = new Map([["happens-before.code.renamed/Read/write", "old();"]]);
  const localStorage = { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) };
  vi.stubGlobal("window", { localStorage });
  const step = stepCalled("Registers", ["Read/write/Pass and/or fail."]);
  const lesson = lessonWith("renamed", [step]);
  expect(savedCode(lesson, step)).toBe("old();");
  setCodeOfStep(lesson, step, "mine();");
  expect(savedCode(lesson, step)).toBe("mine();");
  expect(versionsOf(...codeSlotOf(lesson, step).keys)).toMatchObject([
    { text: "mine();" },
    { text: "old();" },
  ]);
});

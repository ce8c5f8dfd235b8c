// The first route is one story: every step is a figure and a short text in the bank's own words.
// Each lesson opens with what would go wrong for a customer, and its cure leads to the next problem:
//
// 1. Your payment gets no reply, and a retry charges you twice.
// 2. An idempotency key makes the retry safe, as long as the bank's server is up.
// 3. A spare server in Riga listens for Oslo's heartbeats, and can only suspect a crash.
// 4. Timeouts and statements rely on Oslo's clock, which can jump back.
// 5. Two cities' clocks disagree about a transfer, so the servers count events instead.
// 6. A power cut erases Oslo's memory, so a deposit is logged before it is confirmed.
// 7. A disk can be lost, so Riga keeps a copy, and a failover keeps only what Riga has.
// 8. Waiting for every copy blocks, so the bank waits for any two of three.
// 9. A partition leaves Riga to choose between no answer and a wrong one.
// 10. Five servers elect one leader, so that two cities cannot both pay out.
// 11. The leader confirms a deposit once a majority has it in the ledger.
// 12. A nightly job outlives its lease, and storage stops it by its token.
//
// Oslo is the first server, followed by Riga, Bern, Lyon and Cork. The clients are your phone and a cash
// machine. A step that is about a second subject stays in its lesson, and the route skips it.
import { expect, test } from "vitest";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { loadEngine } from "../../scripts/lib/engine.mjs";
import { exerciseSource, WATCH, withSolution } from "../../web/player/scenario/tasks.js";
import { Itinerary } from "../../web/site/course/itinerary.js";
import { plainText } from "../../web/site/course/model.js";
import { withEngine } from "../../web/site/feedback/trial.js";
import { stopsOf } from "../../web/site/guides/sequence.js";

const Engine = await loadEngine();
const { course } = compileCourse();
const route = new Itinerary(course, course.routes[0]);
const lessons = route.lessons.map((lesson) => ({ ...lesson, lesson, own: route.stepsOf(lesson) }));

const CARD_WORDS_MAX = 55;
const sliderOf = (text: string) => withEngine(Engine, text, (engine) => engine.slider());

/** A node's identifier, or the simulator's key. */
const JARGON = /\b(?:[ncs]\d|x)\b/;

test.each(lessons)("$name has short cards, and asks within two taps", ({ lesson, own }) => {
  const { body, prediction, takeaway } = lesson;
  const stops = own.flatMap((step) => stopsOf(lesson, step, { steps: own }));
  const first = stops.findIndex(({ kind }) => kind === "task" || kind === "prediction");
  expect(first).toBeLessThanOrEqual(2);
  expect(own.filter((step) => !step.isFigureOnly)).toEqual([]);
  expect(prediction?.isPlayed && own.some((it) => it === lesson.steps[prediction.step])).toBe(true);

  const tasks = own.flatMap((step) => step.tasks);
  const cards = [
    ...[body, takeaway, prediction?.question ?? [], prediction?.explanation ?? []].map(plainText),
    ...stops.flatMap((stop) => ("prose" in stop ? plainText(stop.prose) : [])),
    ...tasks.flatMap(({ goal, explanation, hints }) => [goal, explanation, ...hints]),
    ...tasks.flatMap(({ mistakes = [] }) => mistakes.map(({ sentence }) => sentence)),
  ];
  expect(cards.filter((it) => it.split(" ").length > CARD_WORDS_MAX)).toEqual([]);
  expect(cards.filter((it) => JARGON.test(it))).toEqual([]);
  expect(plainText(takeaway.slice(0, 1)).match(/[.?!](?: |$)/g)).toHaveLength(1);
});

test.each(lessons)("the figures of $name show no identifier, whatever is chosen", ({ own }) => {
  const runs = own.flatMap(({ text, tasks, passages }) =>
    tasks
      .flatMap(({ choices }) => choices ?? [{ label: "", edits: WATCH }])
      .map(({ edits }) => (edits === WATCH ? text : withSolution(text, edits)))
      .concat(sliderOf(text)?.scenarios.flatMap((row) => [row[0] ?? "", row.at(-1) ?? ""]) ?? [])
      .map((scenario) => ({ passages, text: scenario })),
  );
  const words = runs.flatMap(({ text, passages }) => {
    const engine = new Engine(text);
    engine.set_plain(true);
    const shown = [passages.at(-1)?.timeUs ?? 0, engine.length()].flatMap((timeUs) => {
      engine.seek(timeUs);
      return engine.poster_for(390, 420).match(/(?<=>)[^<>]+(?=<\/(?:text|tspan)>)/g) ?? [];
    });
    engine.free();
    return shown;
  });
  expect(words.length).toBeGreaterThan(0);
  expect([...new Set(words)].filter((it) => JARGON.test(it))).toEqual([]);
});

const dragged = lessons.flatMap(({ name, own }) =>
  own.flatMap((step) => step.tasks.flatMap((task) => (task.isDragged ? { name, step, task } : []))),
);

test("at least eight lessons have a slider", () => {
  expect(new Set(dragged.map(({ name }) => name)).size).toBeGreaterThanOrEqual(8);
});

test("the clock's track says “overdraft” exactly where the statement is out of order", () => {
  const { step } = dragged.find(({ name }) => name === "physical-clocks") ?? expect.unreachable();
  const { scenarios, outcomes } = sliderOf(step.text) ?? expect.unreachable();
  for (const scenario of scenarios.flat())
    withEngine(Engine, scenario, (engine) => {
      const label = outcomes[engine.play_position(scenario)?.outcome ?? -1]?.label;
      engine.seek(engine.length());
      const [deposit = "", payment = ""] = engine.operations().map(({ answer }) => answer);
      expect(label?.includes("overdraft"), scenario).toBe(payment < deposit);
    });
});

test.each(dragged)("the slider of $name can do its task, and breaks no rule", ({ step, task }) => {
  const { scenarios = [], outcomes = [] } = sliderOf(step.text) ?? {};
  const assessed = scenarios.flat().map((scenario) =>
    withEngine(Engine, scenario, (engine) => {
      engine.seek(engine.play_position(scenario)?.moment_us ?? 0);
      return engine.assess(exerciseSource(step)).find(({ goal }) => goal === task.goal);
    }),
  );
  expect(assessed.filter((it) => it?.objection.includes("allow") ?? true)).toEqual([]);
  expect(new Set(assessed.map((it) => it?.reached === undefined)).size).toBe(2);
  expect(outcomes.filter(({ label, sentence }) => JARGON.test(label + sentence))).toEqual([]);
});

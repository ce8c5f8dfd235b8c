// Crosses every question in the page with every kind of claim, when it is true, false, undecided, and
// false only after 10 s. cli/tests/claims.rs does the same for the command.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { loadBuild } from "../../scripts/lib/builds.mjs";
import { QUESTIONS, type Question, type Report } from "../../web/engine/answers.js";
import type { ClaimsView, ShownCheck } from "../../web/engine/interface.js";
import { isLong } from "../sample.js";

interface Case {
  is_design: boolean;
  kind: "check" | "always" | "never" | "expectation" | "goal";
  truth: "true" | "false" | "undecided" | "late";
  name: string;
  lines: string[];
}

const { Engine, Explorer, Inquiry, Trial } = await loadBuild("full_engine");
const MATRIX: Case[] = JSON.parse(readFileSync("tests/claims.json", "utf8"));
const CASES = MATRIX.map((it) => ({
  ...it,
  text: `${it.lines.join("\n").replace("LONG", "x".repeat(900))}\n`,
}));
const [DESIGNS, OTHERS] = [CASES.filter((it) => it.is_design), CASES.filter((it) => !it.is_design)];
const CONCLUSIONS = { true: "holds", false: "violated", late: "violated", undecided: "unknown" };

const names = (told: unknown, name: string): boolean =>
  JSON.stringify(told).toLowerCase().includes(name.toLowerCase());

/** The scenario that a question plays while its start is on screen. */
const asked = (text: string): string => Engine.with_end(text, new Engine(text).length_covering(0));

function played(text: string) {
  const engine = new Engine(text);
  engine.seek(engine.length());
  return engine;
}

function answer(question: Question, text: string, shownUs = 0): Report {
  const designs = question === "compare" ? [text, text] : [text];
  const inquiry = new Inquiry(question, designs, ["this", "that"], shownUs);
  for (let [run] = inquiry.wanted(); run !== undefined; [run] = inquiry.wanted()) {
    const trial = new Trial(inquiry.job(run));
    while (trial.play(1_000_000) !== undefined);
    inquiry.record(run, trial.observe());
    trial.free();
  }
  return inquiry.report();
}

describe("the list of checks", () => {
  const lines = CASES.filter(({ kind }) => kind !== "check" && kind !== "goal");
  test.each(lines)("$kind, $truth: $name", ({ text, truth, name }) => {
    const engine = played(text);
    const shown: ShownCheck[] = [...engine.open_lines(), ...engine.checks()];
    expect(shown.find(({ plain }) => plain.includes(name))?.status).toBe(CONCLUSIONS[truth]);
  });

  test("a design's goal without an end has its verdict so far", () => {
    const late = DESIGNS.find(({ kind, truth }) => kind === "expectation" && truth === "late");
    const engine = new Engine(late?.text ?? "");
    engine.seek(11_000_000);
    expect(engine.open_lines()).toMatchObject([{ status: "holds", is_so_far: true }]);
    engine.seek(16_000_000);
    expect(engine.open_lines()).toMatchObject([{ status: "violated", is_so_far: true }]);
  });
});

test.each(CASES)("the search for a seed: $kind, $truth: $name", ({ text, kind, truth, name }) => {
  const explorer = new Explorer(asked(text));
  const isFound = !Number.isNaN(explorer.search(1, 1));
  const claims: ClaimsView = explorer.claims();
  if (kind === "check") expect(isFound ? "violated" : claims.conclusion).toBe(CONCLUSIONS[truth]);
  else if (kind === "goal") expect(claims.skipped).toHaveLength(1);
  // A line that only demands a check stands under that check's name.
  else expect(names(claims.not_judged, name.replace("always one ", "one "))).toBe(true);
});

test.each(OTHERS)("the comparison of protocols: $kind, $truth: $name", (it) => {
  const claims: ClaimsView = played(asked(it.text)).claims_in_comparison(it.text);
  if (it.kind === "expectation") expect(names(claims.skipped, it.name)).toBe(true);
  else if (it.kind === "goal") expect(claims.conclusion).toBe("holds");
  else expect(claims.conclusion).toBe(CONCLUSIONS[it.truth]);
});

describe.each(isLong ? QUESTIONS : (["why"] as const))("the question %s", (question) => {
  test.each(DESIGNS.filter(({ truth }) => isLong || truth === "late"))(
    "$kind, $truth: $name",
    ({ text, kind, truth, name }) => {
      const report = answer(question, text);
      // The others play runs of their own, in which they judge a line or say that they leave it out.
      if (question !== "why") expect(names(report, name)).toBe(true);
      else if (kind === "goal")
        expect(JSON.stringify(report)).toContain(truth === "true" ? "reached at" : "not reached");
      else expect(report.status).toBe(CONCLUSIONS[truth]);
    },
  );
});

test("an answer covers the instant on screen", () => {
  // The queue grows so slowly that nothing is wrong after 10 s.
  const text = `protocol system
    part users users
    part app service
    request users read -> app
    set users rate 20
    set users arrivals even
    set app workers 1
    set app time 51ms
    set app distribution constant
    expect p99 < 400ms`;
  expect(answer("why", text, 3_000_000).status).toBe("holds");
  expect(answer("why", text, 30_000_000).status).toBe("violated");
});

import { expect, test } from "vitest";
import { proofOf, readProof, scenarioOf } from "./proof.js";

const STEP = `scenario "Retries"
protocol rpc
loss 20%
at 100ms c1 add 1
at 100ms c1 add 1
at 150ms say "A # is no comment." # run: this 1234
drop n1->c1 reply #1 # the first reply
goal "Count twice." answered 2
end 1s
expect answered 2
`;

const lines = (text: string): string[] =>
  text.split("\n").filter((line) => /^(?!scenario|expect|.* say )./.test(line));

test.each([
  ["a setting", STEP.replace("20%", "0%")],
  [
    "an action before another at its instant",
    STEP.replace("at 100ms", "at 100ms crash n1\nat 100ms"),
  ],
  ["an action between equal lines", STEP.replace("add 1\n", "add 1\nat 100ms crash n1\n")],
  ["one of two equal lines removed", STEP.replace("at 100ms c1 add 1\n", "")],
  ["another message's number", STEP.replace("#1 # the first reply", "#2")],
  [
    "a line moved to the top",
    `end 1s\n${STEP.replace("end 1s\n", "")}`.replace(" # the first reply", ""),
  ],
  ["a line at the end", `${STEP}at 900ms crash n1\n`],
])("a proof restores %s", (_, answer) => {
  expect(lines(scenarioOf(STEP, proofOf(STEP, answer, false)))).toEqual(lines(answer));
});

test("a proof holds only what matters to the run", () => {
  const reworded = STEP.replace("A # is", "This is")
    .replace("Retries", "Mine")
    .replaceAll("\n", "\r\n");
  expect(proofOf(STEP, `${reworded}# a note\n`, true)).toEqual({
    version: 2,
    patch: [],
    usedSolution: true,
  });
  expect(proofOf(STEP, STEP.replace("20%", "0%"), false).patch).toEqual([
    " protocol rpc",
    "+loss 0%",
    "-loss 20%",
    // Equal lines are always listed, so that a patch cannot mistake one for the other.
    " at 100ms c1 add 1",
    " at 100ms c1 add 1",
  ]);
});

test("a proof applies to a step whose words and settings have changed since", () => {
  const answer = STEP.replace("end 1s", "at 200ms crash n1\nend 3s");
  const later = STEP.replace("Count twice.", "Add twice.")
    .replace("A # is", "This is")
    .replace("end 1s", "end 2s");
  expect(lines(scenarioOf(later, proofOf(STEP, answer, false))).slice(-4)).toEqual([
    "drop n1->c1 reply #1 # the first reply",
    "at 200ms crash n1",
    "end 3s",
    'goal "Add twice." answered 2',
  ]);
});

test("a design keeps the checks that it promises, and no other expectation", () => {
  const parts = "protocol system\npart app service\npart db database\n";
  const step = `${parts}expect p99 < 300ms
expect effects happen at most once # always
expect violated users read their own writes by 5s
expect db replicas 1
`;
  expect(scenarioOf(step, proofOf(step, `${step}set db replicas 2\n`, false))).toBe(
    `${parts}set db replicas 2\nexpect effects happen at most once\nexpect users read their own writes\n`,
  );
});

test("a program is kept whole, and replaces the starter", () => {
  const step = "protocol maelstrom\n| starter();\n";
  const answer = "protocol maelstrom\n| // mine\n|\n|   say('#');\n";
  expect(scenarioOf(step, proofOf(step, answer, false))).toBe(answer);
  expect(proofOf(step, step, false).program).toBeUndefined();
});

test.each([
  null,
  "",
  { patch: [] },
  { patch: ["loss 0%"], usedSolution: false },
  { patch: [], program: 1, usedSolution: true },
])("%j is no proof", (value) => expect(readProof(value, 1)).toBeUndefined());

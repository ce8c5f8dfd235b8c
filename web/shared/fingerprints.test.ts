import { expect, test } from "vitest";
import { Fingerprints, withoutFingerprints } from "./fingerprints.js";

const FIRST = 'when leader say "{node} leads."';
const SECOND = 'at 1s say "Nothing is lost."';
const NOTES = [" # run: both 231da231da 42a4742a47", " # run: this 3fa2c91b07"] as const;
const DIGEST = "# digest: 8ecd334c2268f381 (world 3, raft 2)\n";
const SHOWN = `seed 7\n${FIRST}\n${SECOND}\n`;
const WHOLE = `seed 7\n${FIRST}${NOTES[0]}\n${SECOND}${NOTES[1]}\n${DIGEST}`;

/** The whole scenario after each of these states of the editor. */
function afterEdits(...states: string[]): string | undefined {
  const fingerprints = new Fingerprints(WHOLE);
  return states.map((state) => fingerprints.edit(state)).at(-1);
}

test("pins and the digest are hidden, but not what the user wrote", () => {
  expect(withoutFingerprints(WHOLE)).toBe(SHOWN);
  expect(withoutFingerprints('at 1s say "A" # point: n1 # run: any\n')).toBe(
    'at 1s say "A" # point: n1\n',
  );
  const own = 'at 1s say "A" # run: fixed\nat 2s say "# run: this 3fa2c91b07"\n# digest:\n';
  expect(withoutFingerprints(own)).toBe(own);
});

test("an edit elsewhere keeps every fingerprint, with either line ending", () => {
  expect(afterEdits(SHOWN.replace("seed 7", "seed 8\nnodes 3"))).toBe(
    WHOLE.replace("seed 7", "seed 8\nnodes 3"),
  );
  const windows = WHOLE.replaceAll("\n", "\r\n");
  const fingerprints = new Fingerprints(windows);
  expect(fingerprints.shown).toBe(SHOWN.replaceAll("\n", "\r\n"));
  expect(fingerprints.edit(fingerprints.shown.replace("7", "8"))).toBe(windows.replace("7", "8"));
});

test("a caption keeps its note when it is reworded, broken on the way, or moved", () => {
  expect(afterEdits(SHOWN.replace("leads", "wins"))).toBe(WHOLE.replace("leads", "wins"));
  expect(afterEdits(SHOWN.replace("1s say", "1s sa"), SHOWN)).toBe(WHOLE);
  expect(afterEdits(SHOWN.replace("is lost", "\nis lost"), SHOWN)).toBe(WHOLE);
  expect(afterEdits(`seed 7\n${SECOND}\n`, `seed 7\n${SECOND}\n${FIRST}\n`)).toBe(
    `seed 7\n${SECOND}${NOTES[1]}\n${FIRST}${NOTES[0]}\n${DIGEST}`,
  );
  expect(afterEdits("", SHOWN)).toBe(WHOLE);
});

test("a new caption inherits nothing, and a typed note replaces the hidden one", () => {
  const other = 'at 1s say "Another."';
  expect(afterEdits(SHOWN.replace(SECOND, ""), SHOWN.replace(SECOND, other))).toBe(
    WHOLE.replace(SECOND + NOTES[1], other),
  );
  expect(afterEdits(`nodes 3\n${other}\nend 2s\n`)).toBe(`nodes 3\n${other}\nend 2s\n${DIGEST}`);
  expect(afterEdits(SHOWN.replace(SECOND, `${SECOND} # run: any`))).toBe(
    WHOLE.replace(NOTES[1], " # run: any"),
  );
  expect(afterEdits("")).toBe("");
});

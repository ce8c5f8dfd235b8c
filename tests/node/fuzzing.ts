// What the seeded fuzzers share. Each tries 300 inputs; FUZZ_SECONDS and FUZZ_SEED ask for a longer
// or a different run (see fuzz/README.md).
import { test } from "vitest";
import { dice, FIRST_SEED } from "../random.js";

const SEED = Number(process.env["FUZZ_SEED"] ?? FIRST_SEED);
const SECONDS = Number(process.env["FUZZ_SECONDS"] ?? 0);
const QUICK_RUNS = 300;

/** Draws a whole number below a limit. */
export const below = dice(SEED);

export function pick(choices: readonly string[]): string {
  return choices[below(choices.length)] ?? "";
}

/** Mutates a text by inserting these pieces, deleting and repeating, often at its start or end. */
export const mutator =
  (pieces: readonly string[]) =>
  (text: string): string => {
    const letters = Array.from(text);
    for (let edits = below(4); edits > 0; edits -= 1) {
      const at =
        [0, Math.max(0, letters.length - below(90))][below(4)] ?? below(letters.length + 1);
      const piece = pick([pick(pieces), "", letters.slice(at, at + below(40)).join("")]);
      letters.splice(at, below(2) * below(20), piece);
    }
    return letters.join("");
  };

/** A test that repeats `attempt`, and has the seed in its name. */
export function fuzz(subject: string, attempt: () => Promise<void>): void {
  test(`${subject}, seed ${SEED}`, { timeout: (SECONDS + 600) * 1000 }, async () => {
    const deadline = Date.now() + SECONDS * 1000;
    let runs = 0;
    for (; runs < QUICK_RUNS || Date.now() < deadline; runs += 1) await attempt();
    if (SECONDS > 0) console.log(`${runs} runs with seed ${SEED}`);
  });
}

// Has a worker diagnose the reader's attempts, one at a time, and keeps the latest result.

import { Replayer } from "../answers/replayer.js";
import type { Attempt, Miss } from "./diagnose.js";

/** "pending" while the worker is busy, and "unknown" if it has failed. */
export type Diagnosis = Miss | "pending" | "unknown" | "solved";

const replayer = new Replayer();
let queue = Promise.resolve();

export class Coach {
  readonly #changed: () => void;
  #latest: { readonly attempt: Attempt; diagnosis: Diagnosis } | undefined;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  /** The diagnosis of an attempt, if one has been asked for. */
  known({ scenario, goal }: Attempt): Diagnosis | undefined {
    const { attempt, diagnosis } = this.#latest ?? {};
    return attempt?.scenario === scenario && attempt.goal === goal ? diagnosis : undefined;
  }

  ask(attempt: Attempt): void {
    if (this.known(attempt) !== undefined) return;
    const entry: { attempt: Attempt; diagnosis: Diagnosis } = { attempt, diagnosis: "pending" };
    this.#latest = entry;
    const work = async (): Promise<void> => {
      if (this.#latest !== entry) return;
      try {
        entry.diagnosis = (await replayer.diagnose(attempt)) ?? "solved";
      } catch (error: unknown) {
        console.info("happens-before: the attempt could not be diagnosed", error);
        entry.diagnosis = "unknown";
      }
      this.#changed();
    };
    queue = queue.then(work);
  }
}

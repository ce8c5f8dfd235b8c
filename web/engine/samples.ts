// What a run has cost at even instants, read off an engine of its own that plays the same text.
// Knows no page; where they stand closer than can be told apart, every second one goes.

import type { Counts, Engine } from "./interface.js";

/** More would be closer than pixels. */
const MOST = 120;
const FIRST_STEP_US = 10_000;

/** The costs of one run over time. */
export class Samples {
  readonly #engine: Engine;
  #stepUs = FIRST_STEP_US;
  #at: Counts[] = [];

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /** From one sample to the next, virtual µs. The first is at 0. */
  get stepUs(): number {
    return this.#stepUs;
  }

  /** What had been spent at each instant. */
  get at(): readonly Counts[] {
    return this.#at;
  }

  /** Takes the next sample if it is due by then; false when all are taken. */
  extend(untilUs: number): boolean {
    const end = this.#engine.end() ?? Infinity;
    const next = this.#at.length * this.#stepUs;
    if (next > Math.min(untilUs, end)) return false;
    this.#engine.seek(next);
    this.#at.push(this.#engine.counts());
    if (this.#at.length > MOST) {
      this.#at = this.#at.filter((_, k) => k % 2 === 0);
      this.#stepUs *= 2;
    }
    return true;
  }

  /** What a counter grew by, from each sample to the next. */
  growth(counter: (counts: Counts) => number): number[] {
    return this.#at.slice(1).map((now, k) => {
      const before = this.#at[k];
      return counter(now) - (before === undefined ? 0 : counter(before));
    });
  }

  free(): void {
    this.#engine.free();
  }
}

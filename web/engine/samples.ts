// Samples a run's costs at regular intervals, using a separate engine with the same scenario. When
// there are too many samples to draw, every second one is dropped.

import type { Counts, Engine } from "./interface.js";

/** More samples than this would be too dense to draw. */
const MAX_SAMPLES = 120;
const FIRST_STEP_US = 10_000;

/** The costs of one run over time. */
export class Samples {
  readonly #engine: Engine;
  #stepUs = FIRST_STEP_US;
  #at: Counts[] = [];

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /** The sampling interval, in virtual µs. The first sample is at time 0. */
  get stepUs(): number {
    return this.#stepUs;
  }

  /** The cumulative costs at each sample. */
  get at(): readonly Counts[] {
    return this.#at;
  }

  /** Takes the next sample if it is due by `untilUs`. Returns false if it is not. */
  extend(untilUs: number): boolean {
    const end = this.#engine.end() ?? Infinity;
    const next = this.#at.length * this.#stepUs;
    if (next > Math.min(untilUs, end)) return false;
    this.#engine.seek(next);
    this.#at.push(this.#engine.counts());
    if (this.#at.length > MAX_SAMPLES) {
      this.#at = this.#at.filter((_, k) => k % 2 === 0);
      this.#stepUs *= 2;
    }
    return true;
  }

  /** The increase of a counter between consecutive samples. */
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

// Keeps a growing answer from moving a control that the user is about to press.

import type { Report } from "../../../engine/answers.js";

/** Holds on to the report that is shown for as long as the pointer is on one of its controls. */
export class SteadyAnswer {
  readonly #onRelease: () => void;
  #shown: Report | undefined;
  #isPointedAt = false;

  constructor(onRelease: () => void) {
    this.#onRelease = onRelease;
  }

  /** The report to show, given the latest. */
  choose(latest: Report): Report {
    if (!this.#isPointedAt || this.#shown === undefined) this.#shown = latest;
    return this.#shown;
  }

  /**
   * Handles the answer's `pointermove`, `pointerdown` and `pointerleave`. A finger leaves when it is
   * lifted. `pointerover` would not do: it also fires when a new row comes under a resting pointer.
   */
  handleEvent({ type, target }: Event): void {
    const isOnControl = target instanceof Element && target.closest("button, summary") !== null;
    if (type !== "pointerleave" && isOnControl) this.#isPointedAt = true;
    else this.release();
  }

  release(): void {
    if (!this.#isPointedAt) return;
    this.#isPointedAt = false;
    this.#onRelease();
  }
}

// The caption of the moment. While the run plays each one stays long enough to be read; at
// rest it is the one that belongs to the instant.

import type { Beat, Description, Violation } from "../../engine/interface.js";

const STAYS_MS = 2500;

/** What captions come from. */
export interface Told {
  readonly beats: { readonly spoken: readonly Beat[] };
  readonly violation: Pick<Violation, "time" | "statement" | "cause"> | undefined;
  readonly description: Pick<Description, "title" | "subtitle">;
}

/** Caption and what stands under it. */
export interface CaptionText {
  readonly caption: string;
  readonly under: string;
  /** It is the statement of the violation. */
  readonly violated: boolean;
}

/** Remembers since when a caption is shown. */
export class CaptionKeeper {
  #shown: Beat | undefined;
  #sinceMs = 0;

  /** What to show of this view, with the clock at `timeUs`. */
  now(
    view: Told | undefined,
    timeUs: number,
    playing: boolean,
    nowMs: number,
    toTheGuess = "",
  ): CaptionText {
    const beat = view?.beats.spoken.at(-1);
    // Where the story goes on after it, it is told on. What it says at that very instant stands
    // below a statement without a cause, and alone as soon as the run has gone on.
    const violation = view?.violation;
    const late = violation && beat ? beat.time - violation.time : -1;
    if (violation && (late < 0 || (late === 0 && timeUs - violation.time < 1))) {
      const below = violation.cause || (late === 0 ? (beat?.text ?? "") : "");
      return {
        caption: violation.statement,
        under: `${toTheGuess} ${below}`.trim(),
        violated: true,
      };
    }
    const other = beat?.time !== this.#shown?.time || beat?.text !== this.#shown?.text;
    const early = playing && this.#shown !== undefined && nowMs - this.#sinceMs < STAYS_MS;
    if (other && !early) {
      this.#shown = beat;
      this.#sinceMs = nowMs;
    }
    const { title = "", subtitle = "" } = view?.description ?? {};
    const { text = title || subtitle, under = "" } = this.#shown ?? {};
    return { caption: text, under: `${toTheGuess} ${under}`.trim(), violated: false };
  }
}

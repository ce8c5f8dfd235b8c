// The words over the stage: the latest caption that has been shown, or the violation.

import * as texts from "#texts";
import type { Beat, Description, Violation } from "../../engine/interface.js";

/** The notice that a run has been edited is the only caption that no line of the scenario says. */
const EDIT_NOTICE_LINE = 0;

/** The parts of a view that the caption depends on. */
export interface Captioned {
  readonly beats: { readonly spoken: readonly Beat[] };
  readonly violation: Pick<Violation, "time" | "statement" | "cause"> | undefined;
  /** Whether the headline is the statement of the violation. */
  readonly showsViolation: boolean;
  readonly description: Pick<Description, "title" | "subtitle">;
}

/** The caption, and the second line below it. */
export interface CaptionText {
  readonly caption: string;
  readonly under: string;
  /** The caption states the violation. */
  readonly violated: boolean;
}

/** What to show of this view. `toTheGuess` says how the reader's prediction turned out.
 * `wonGoal` replaces the notice that the run has been edited, since the reader was asked to edit it. */
export function captionOf(view: Captioned | undefined, toTheGuess = "", wonGoal = ""): CaptionText {
  const beat = view?.beats.spoken.at(-1);
  if (view?.violation && view.showsViolation) {
    const { statement, cause, time } = view.violation;
    const below = cause || (beat?.time === time ? beat.text : "");
    return { caption: statement, under: `${toTheGuess} ${below}`.trim(), violated: true };
  }
  if (wonGoal !== "" && beat?.line === EDIT_NOTICE_LINE)
    return { caption: texts.wonBadge, under: wonGoal, violated: false };
  const { title = "", subtitle = "" } = view?.description ?? {};
  const { text = title || subtitle, under = "" } = beat ?? {};
  return { caption: text, under: `${toTheGuess} ${under}`.trim(), violated: false };
}

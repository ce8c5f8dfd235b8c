// What the small player says of an instant: read from the engine in one go, at most ten times a
// second, and no more than the tag shows. Plain data, no page.

import type { Beats, CheckView, Description, LineView, Violation } from "../engine/interface.js";
import type { Session } from "../engine/session.js";
import type { View } from "./settings.js";

/** An instant in words. */
export interface Moment {
  readonly description: Description;
  readonly beats: Beats;
  readonly checks: readonly CheckView[];
  readonly violation: Violation | undefined;
  /** Whether the headline is the statement of the violation. */
  readonly showsViolation: boolean;
  readonly ended: boolean;
  /** When the text's faults strike, virtual µs. */
  readonly flags: readonly number[];
  /** The text and what became of its lines; empty when it is not shown. */
  readonly text: string;
  readonly lines: readonly LineView[];
}

/** Reads a moment; nothing when the engine has nothing to say. */
export function readMoment(session: Session, views: readonly View[]): Moment | undefined {
  const withText = views.includes("script");
  return session.read((engine) => ({
    description: engine.describe(),
    beats: session.narrator.told(engine.beats()),
    showsViolation: session.narrator.showsViolation,
    checks: engine.checks(),
    violation: engine.violation(),
    ended: engine.ended() && !session.clock.waiting,
    flags: engine.flags().map(({ time }) => time),
    text: withText ? engine.text() : "",
    lines: withText ? engine.lines() : [],
  }));
}

// Computes a run of the user's own nodes as far as its verdict, without animating it.

import { Reached, reachedOf } from "../../engine/clock.js";
import type { Session } from "../../engine/session.js";

/** A scenario without an `end` runs in strides until it is judged, even past its length, but this far at most. */
const LONGEST_WAIT_US = 120_000_000;
const STRIDE_US = 1_000_000;

/** Runs from the start to the first violation, or until nothing is left to judge. */
export function runToVerdict(session: Session): void {
  session.clock.pause();
  session.seek(0);
  session.compute((engine) => {
    if (engine.violation()) return true;
    const reached = reachedOf(engine.advance(engine.end() ?? engine.time() + STRIDE_US));
    if (engine.yielded()) return false;
    const isOpen = engine
      .checks()
      .some(({ status }) => status === "unknown" || status === "not due");
    const untilUs = isOpen ? Math.max(LONGEST_WAIT_US, engine.length()) : engine.length();
    return reached !== Reached.Until || engine.time() >= untilUs;
  });
}

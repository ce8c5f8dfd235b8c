// Seeks in time slices. A widget runs untrusted scenarios, and the host page must stay responsive
// whatever they contain.

import type { Clock } from "./clock.js";
import type { Engine } from "./interface.js";

const SLICE_MS = 30;

/** The part of a `Session` that is needed here. */
export interface Seekable {
  readonly clock: Pick<Clock, "now" | "hold" | "release">;
  readonly time: number;
  read<T>(question: (engine: Pick<Engine, "advance_within">) => T): T | undefined;
  seek(timeUs: number): void;
}

/**
 * Seeks without stopping at violations, synchronously if one slice is enough. Gives up when
 * `isWanted` turns false, and calls `arrived` otherwise.
 */
export function seekInSlices(
  session: Seekable,
  timeUs: number,
  isWanted: () => boolean,
  arrived: () => void,
): void {
  if (!isWanted()) return;
  const { clock } = session;
  const isThere =
    timeUs <= session.time ||
    (session.read((engine) => engine.advance_within(timeUs, SLICE_MS)) ?? true);
  if (!isThere) {
    clock.hold("reach");
    setTimeout(() => seekInSlices(session, timeUs, isWanted, arrived), 0);
    return;
  }
  // Move the clock before releasing it, or the run's end would be reported at the wrong instant.
  session.seek(Math.min(timeUs, Math.max(session.time, clock.now)));
  clock.release("reach");
  arrived();
}

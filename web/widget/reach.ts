// To an instant far ahead, in slices: a tag plays texts of strangers, and whatever they hold, the
// page around it must breathe.

import type { Clock } from "../player/clock.js";
import type { Engine } from "../generated/playing.js";

const SLICE_MS = 30;
const FIRST_STRIDE_US = 1_000_000;
/** Whether the whole engine has come is asked so often. */
const ENGINE_MS = 50;
// What `advance` of the engine comes to.
const THERE = 0;
const ENDED = 2;

/** What is moved: a `Session`. */
export interface Moved {
  readonly clock: Pick<Clock, "now" | "hold" | "release">;
  readonly time: number;
  readonly atBorder: boolean;
  readonly stopped: string;
  read<T>(question: (engine: Pick<Engine, "time" | "events" | "advance">) => T): T | undefined;
  seek(timeUs: number): void;
}

/** How far a slice went: there, or as far as the run goes; or there is more to play. */
type Slice = "there" | "more";

/** `stride`: so many virtual µs are played in one call, for a call cannot be interrupted. */
function slice(session: Moved, timeUs: number, stride: { us: number }): Slice {
  const until = performance.now() + SLICE_MS;
  const far = (): number | undefined => session.read((engine) => engine.events() + engine.time());
  for (let nowMs = performance.now(); nowMs < until;) {
    const before = far();
    const target = Math.min(timeUs, session.time + stride.us);
    const reached = session.read((engine) => engine.advance(target));
    const there = reached === THERE && target === timeUs;
    if (reached === undefined || reached === ENDED || there || far() === before) return "there";
    const begunMs = nowMs;
    nowMs = performance.now();
    stride.us = Math.ceil(stride.us * (nowMs - begunMs < SLICE_MS / 4 ? 2 : 0.5));
  }
  return "more";
}

/**
 * Moves a run to an instant, through violations: at once where that is a matter of milliseconds.
 * `stays` says whether anybody still wants it; `arrived` is called when it is there.
 */
export function reach(
  session: Moved,
  timeUs: number,
  stays: () => boolean,
  arrived?: () => void,
): void {
  const { clock } = session;
  let isAnew = false;
  const stride = { us: FIRST_STRIDE_US };
  const go = (): void => {
    if (!stays()) return;
    const there = timeUs <= session.time || slice(session, timeUs, stride) === "there";
    if (session.atBorder && session.stopped === "") {
      // The whole engine is on its way. It begins anew: to bring it here in one go could take long.
      if (!isAnew) session.seek(0);
      isAnew = true;
      clock.hold("reach");
      setTimeout(go, ENGINE_MS);
      return;
    }
    if (there) {
      // Where the run goes no further, that is where it is. The clock is there before it is released,
      // for then the run is looked at: its end would be told at another instant.
      session.seek(Math.min(timeUs, Math.max(session.time, clock.now)));
      clock.release("reach");
      arrived?.();
      return;
    }
    clock.hold("reach");
    setTimeout(go, 0);
  };
  go();
}

import { expect, test, vi } from "vitest";
import { type Seekable, seekInSlices } from "./sliced-seek.js";

test("a sliced seek moves the clock to its target before releasing it", () => {
  vi.useFakeTimers();
  let [engineUs, held, released] = [0, false, -1];
  const engine = {
    advance_within: (untilUs: number) => {
      engineUs = Math.min(untilUs, engineUs + 400_000);
      return engineUs === untilUs;
    },
  };
  const clock = {
    now: 0,
    hold: () => void (held = true),
    release: () => void (released = clock.now),
  };
  const session: Seekable = {
    clock,
    get time() {
      return engineUs;
    },
    read: (question) => question(engine),
    seek: (timeUs: number) => void (clock.now = timeUs),
  };
  seekInSlices(
    session,
    1_500_000,
    () => true,
    () => undefined,
  );
  expect([held, released]).toEqual([true, -1]);
  vi.runAllTimers();
  expect(released).toBe(1_500_000);
  vi.useRealTimers();
});

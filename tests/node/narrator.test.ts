// Playback with the real engine on a simulated screen: no caption is skipped.
import { expect, test } from "vitest";
import { CATALOGUE } from "../../scripts/lib/engine.mjs";
import { stepToBeat } from "../../web/player/panels/story.js";
import { loadEngine } from "../../web/engine/engine.js";
import { LiveSession } from "../../web/engine/live-session.js";
import { readingMs } from "../../web/engine/narrator.js";

await loadEngine();

const FRAME_MS = 50;
const AT_ONCE = `protocol raft
at 0s say "First."
at 0s say "Second."
at 10ms crash n1
when crash say "Third."
when crash say "Fourth."
at 10001us say "Fifth."
at 20ms say "Last."
end 20ms
`;
const ALL_OF_THEM = ["First.", "Second.", "Third.", "Fourth.", "Fifth.", "Last."];

const ignore = (): void => undefined;

function open(text: string) {
  let nowMs = 0;
  let next: { ms: number; isFrame: boolean; run: () => void } | undefined;
  const plan = (ms: number, isFrame: boolean, run: () => void): number => {
    next = { ms, isFrame, run };
    return 1;
  };
  const cancel = (): void => (next = undefined);
  const screen = {
    requestFrame: (run: (nowMs: number) => void) => plan(FRAME_MS, true, () => run(nowMs)),
    setTimeout: (run: () => void, ms: number) => plan(ms, false, run),
    cancelFrame: cancel,
    clearTimeout: cancel,
  };
  const listener = {
    frame: ignore,
    jumped: ignore,
    state: ignore,
    violated: ignore,
    ended: ignore,
  };
  const session = new LiveSession(text, screen, listener);

  /** Plays until the clock stops, and returns how long each headline was on screen, in order. */
  function play(): Map<string, number> {
    const shownMs = new Map<string, number>();
    const note = (ms: number): void => {
      const { key } = session.narrator.shown ?? {};
      if (key !== undefined) shownMs.set(key, (shownMs.get(key) ?? 0) + ms);
    };
    session.clock.play();
    for (let step = next; step; step = next) {
      expect(step.isFrame && session.clock.waiting, "no frames while it waits").toBe(false);
      next = undefined;
      nowMs += step.ms;
      note(step.ms);
      step.run();
    }
    note(Infinity);
    return shownMs;
  }
  return { session, play, isAtRest: () => next === undefined };
}

function expectAllRead(text: string, reduced = false): void {
  const { session, play } = open(text);
  session.clock.setReduced(reduced);
  const shownMs = play();
  const headlines = session.narrator.headlines();
  expect([...shownMs.keys()]).toEqual(headlines.map(({ key }) => key));
  for (const { key, beat } of headlines)
    // A wait is counted in slices of 200 ms.
    expect(shownMs.get(key), key).toBeGreaterThan(readingMs(beat?.text ?? "") - 200);
}

test.each(["money-in-flight", "before-after", "vectors-tell", "both-survive", "kip-101-loss"])(
  "every caption of %s stays long enough to read",
  async (name) => {
    const text = CATALOGUE.find((entry) => entry.name === name)?.text ?? "";
    await loadEngine(text);
    expectAllRead(text);
  },
);

test.each([false, true])("so do captions of one instant (reduced motion: %s)", (reduced) => {
  expectAllRead(AT_ONCE, reduced);
});

test("the arrows step through every caption, forwards and backwards", () => {
  const { session } = open(AT_ONCE);
  const shown = () => session.narrator.shown?.beat?.text;
  const seen = [shown()];
  while (stepToBeat(session, 1)) seen.push(shown());
  expect(seen).toEqual(ALL_OF_THEM);
  for (const text of ALL_OF_THEM.toReversed()) {
    expect(shown()).toBe(text);
    stepToBeat(session, -1);
  }
});

test("pausing while a caption is being read leaves no frame or timeout pending", () => {
  const { session, isAtRest } = open(AT_ONCE);
  session.clock.play();
  expect(session.clock.waiting).toBe(true);
  session.clock.pause();
  expect(isAtRest()).toBe(true);
});

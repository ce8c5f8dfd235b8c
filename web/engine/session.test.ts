import { beforeEach, describe, expect, test, vi } from "vitest";
import { exportsOf } from "./builds.js";
import { reportPanicsOf } from "./guard.js";
import type { Diagnostic } from "./interface.js";

const state = vi.hoisted(() => ({
  fails: false,
  end: undefined as number | undefined,
  limit: undefined as string | undefined,
  parsed(text: string): string {
    const wrong: Diagnostic[] = [{ line: 1, column: 1, length: 3, message: "no", hint: "" }];
    if (text.endsWith("bad")) throw wrong;
    return text;
  },
}));

// A mock engine that tracks only its scenario and time, and fails on demand.
vi.mock("../generated/happens_before.js", () => exported());
// Loading a real build does this.
reportPanicsOf(exportsOf("happens_before"));

function exported() {
  class Engine {
    #text: string;
    #now = 0;
    constructor(text: string) {
      this.#text = state.parsed(text);
    }
    free(): void {}
    set_plain(): void {}
    yield_to_page(): void {}
    yielded(): boolean {
      return false;
    }
    text(): string {
      return this.#text;
    }
    time(): number {
      if (state.fails) throw new WebAssembly.RuntimeError("unreachable");
      return this.#now;
    }
    beats() {
      return { total: 0, position: 0, spoken: [] };
    }
    lines() {
      return [];
    }
    violation(): undefined {}
    head(): number {
      return this.#now;
    }
    events(): number {
      return 0;
    }
    end(): number | undefined {
      return state.end;
    }
    fades(): number {
      return Infinity;
    }
    next_time(): number {
      return Infinity;
    }
    limit(): string | undefined {
      return state.limit;
    }
    advance(until: number): number {
      if (state.limit !== undefined) return 3;
      this.#now = Math.max(this.#now, Math.min(until, state.end ?? Infinity));
      return this.#now === state.end ? 2 : 0;
    }
    seek(time: number): void {
      if (state.fails) throw new WebAssembly.RuntimeError("unreachable");
      this.#now = time;
    }
    describe(): { median_flight: number } {
      return { median_flight: 30_000 };
    }
    edit(text: string): void {
      this.#text = state.parsed(text);
    }
    act(action: string) {
      const line = `at ${(this.#now + 1) / 1000}ms ${action}`;
      this.#text += `${line}\n`;
      return { line: 2, text: line, at: this.#now + 1, replaced: this.#text };
    }
  }
  return { Engine, Explorer: Engine, Recording: Engine, take_panic_message: () => "out of luck" };
}

const { LiveSession } = await import("./live-session.js");
const { Refused } = await import("./engine.js");

const calls: string[] = [];
const screen = {
  requestFrame: () => 1,
  cancelFrame: () => undefined,
  setTimeout: () => 1,
  clearTimeout: () => undefined,
};
const listener = {
  frame: () => calls.push("frame"),
  jumped: () => calls.push("jumped"),
  state: () => calls.push("state"),
  violated: () => calls.push("violated"),
  ended: () => calls.push("ended"),
};

beforeEach(() => {
  state.fails = false;
  calls.length = 0;
});

describe("a session", () => {
  test("gives an action a time in whole milliseconds, and can undo it", () => {
    const session = new LiveSession("protocol raft\n", screen, listener);
    session.seek(660_400);
    const done = session.act("crash n1");
    expect(done?.edit.text).toBe("at 661ms crash n1");
    expect(session.time).toBe(661_000);
    expect(session.isWritten("at 661ms crash n1")).toBe(true);
    expect(session.undo()).toBe(true);
    expect(session.text).toBe("protocol raft\n");
    expect(session.redo()).toBe(true);
    expect(session.text).toContain("crash n1");
  });

  test("keeps its run when an edit is invalid", () => {
    const session = new LiveSession("protocol raft\n", screen, listener);
    expect(() => session.edit("protocol raft\nbad")).toThrow(Refused);
    expect(session.text).toBe("protocol raft\n");
    expect(session.canUndo).toBe(false);
  });

  test("keeps its scenario when the engine fails, and can restart", () => {
    const session = new LiveSession("protocol raft\n", screen, listener);
    expect(session.text).toBe("protocol raft\n");
    state.fails = true;
    session.seek(5);
    expect(session.stopped).toContain("out of luck");
    expect(calls).toContain("state");
    expect(session.text).toBe("protocol raft\n");
    state.fails = false;
    session.revive(session.lastText);
    expect(session.stopped).toBe("");
    expect(session.time).toBe(0);
  });

  test("ends at the scenario's end time, even without an event there", () => {
    state.end = 10_000;
    const frames: ((nowMs: number) => void)[] = [];
    const requestFrame = (callback: (nowMs: number) => void) => frames.push(callback);
    const session = new LiveSession("protocol raft\n", { ...screen, requestFrame }, listener);
    session.clock.skipsQuiet = false;
    session.clock.play();
    for (let nowMs = 0; nowMs < 1000; nowMs += 50) frames.pop()?.(nowMs);
    expect(calls).toContain("ended");
    expect(session.clock.now).toBe(10_000);
    state.end = undefined;
  });

  test("stops playing at a limit, and names it", () => {
    [state.end, state.limit] = [10_000, "the limit of 2000000 events"];
    const frames: ((nowMs: number) => void)[] = [];
    const requestFrame = (callback: (nowMs: number) => void) => frames.push(callback);
    const session = new LiveSession("protocol raft\n", { ...screen, requestFrame }, listener);
    session.clock.skipsQuiet = false;
    session.clock.play();
    for (let nowMs = 0; nowMs < 1000; nowMs += 50) frames.pop()?.(nowMs);
    expect([session.clock.playing, session.time, session.limit]).toEqual([false, 0, state.limit]);
    [state.end, state.limit] = [undefined, undefined];
  });

  test("scrubs to just before a whole millisecond", () => {
    const session = new LiveSession("protocol raft\n", screen, listener);
    session.scrub(12_345);
    expect(session.time).toBe(11_999);
    session.scrub(300);
    expect(session.time).toBe(0);
  });
});

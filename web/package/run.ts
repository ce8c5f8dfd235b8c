// A run without a picture, for Node and for browsers: the same engine that plays on the page, told
// what to do step by step. Times are virtual µs. Needs no page.

import * as texts from "#texts";
import { guarded, Refused } from "../engine/guard.js";
import type { Engine } from "../engine/interface.js";
import type {
  CheckView,
  Diagnostic,
  Edit,
  Measurements,
  OperationView,
  Summary,
  Violation,
} from "../engine/published.js";

/** Why `advance` returned: it reached the time, the last event violated a check, the scenario
 * ended, or the run reached a limit, which `limit` then names. */
export type Stop = "reached" | "violated" | "ended" | "full";

// These are the numbers of `Engine::advance` in wasm/src.
const STOPS: readonly Stop[] = ["reached", "violated", "ended"];
const BUDGET = 3;

/** What an event is, by its place in `picture::spacetime::Shape` of the core. */
const KINDS = [
  "other",
  "step",
  "send",
  "receive",
  "lost",
  "timeout",
  "mark",
  "commit",
  "request",
  "answer",
  "give-up",
  "fault",
  "violated",
] as const;

/** What an event is: a message is sent, received or lost, a timer runs out, the protocol marks
 * something or decides it for good (`commit`), a client asks, is answered or gives up, a fault
 * strikes or ends, a check is violated; or else a step of a process, or anything `other`. */
export type EventKind = (typeof KINDS)[number];

/** Something that happened. */
export interface RunEvent {
  /** Its number in the run, from 0. */
  readonly id: number;
  /** Virtual µs. */
  readonly time: number;
  /** The node where it happened, or undefined for an event of the network. */
  readonly node: string | undefined;
  readonly kind: EventKind;
  /** The event that caused it, if there is one. */
  readonly cause: number | undefined;
  /** "n1 sends append #4 to n2 (term 1)" */
  readonly words: string;
}

/** The scenario is invalid, or an action is not possible. */
export class ScenarioError extends Error {
  override readonly name = "ScenarioError";
  /** Every error, in the order of the scenario's lines. */
  readonly diagnostics: readonly Diagnostic[];
  /** The position of the first error, counted from 1. */
  readonly line: number;
  readonly column: number;

  constructor(diagnostics: readonly Diagnostic[]) {
    super(diagnostics.map(sentence).join("\n"));
    this.diagnostics = diagnostics;
    this.line = diagnostics[0]?.line ?? 1;
    this.column = diagnostics[0]?.column ?? 1;
  }
}

/** "3:5: unknown action “partion”. Did you mean partition?" */
function sentence({ line, column, message, hint }: Diagnostic): string {
  return `${line}:${column}: ${message} ${hint}`.trimEnd();
}

/** Calls into the engine; what is wrong with a text is told with its place. */
function asked<T>(call: () => T): T {
  try {
    return guarded(call);
  } catch (error: unknown) {
    throw error instanceof Refused ? new ScenarioError(error.diagnostics) : error;
  }
}

/** JavaScript may hand over anything, and the engine would take it for a place in its memory. */
function checkText(what: string, value: unknown): void {
  if (typeof value !== "string") throw new TypeError(texts.isNotAString(what, typeof value));
}

/** The engine would take anything else for 0. */
function checkTime(value: unknown): void {
  if (typeof value !== "number" || Number.isNaN(value))
    throw new TypeError(texts.isNotATime(String(value)));
}

function checkWord(what: string, value: string, known: readonly string[]): void {
  if (!known.includes(value))
    throw new TypeError(texts.invalidValue(what, value, texts.isOneOf(known.join(", "))));
}

/** Of a picture: as many as there are. */
const CAPTION_LINES = 0;
// The layout of `picture::spacetime::record` in the core.
const RECORD = 8;
const NONE = 0xffff_ffff;
/** Events in one crossing. */
const BATCH = 4096;

/** A scenario that is being run. */
export class Run {
  /** Comes with the engine, which is imported only when a run is made. */
  static #edited: (run: Engine, text: string) => Engine;
  static #summaryOf: (run: Engine) => Summary | undefined;
  #unlessFreed: Engine | undefined;

  private constructor(engine: Engine) {
    this.#unlessFreed = engine;
  }

  get #engine(): Engine {
    if (this.#unlessFreed === undefined) throw new Error(texts.runWasFreed);
    return this.#unlessFreed;
  }

  /** Creates a run at time 0, loading the engine if necessary. Rejects with a `ScenarioError` if the
   * scenario is invalid. */
  static async from(text: string): Promise<Run> {
    checkText("text", text);
    const engine = await import("./run-engine.js");
    await engine.load(text);
    Run.#edited = engine.edit;
    Run.#summaryOf = engine.summaryOf;
    return new Run(asked(() => engine.create(text)));
  }

  /** The scenario, including the lines that `act` has added. */
  get text(): string {
    return asked(() => this.#engine.text());
  }

  /** The current time in simulated µs. Every event at or before it has happened. */
  get time(): number {
    return asked(() => this.#engine.time());
  }

  /** The time of the scenario's `end` line in simulated µs, if it has one. */
  get end(): number | undefined {
    return asked(() => this.#engine.end());
  }

  /** Whether the run has reached its end. */
  get ended(): boolean {
    return asked(() => this.#engine.ended());
  }

  /** The limit that keeps the run from going on, such as "the limit of 2000000 events". */
  get limit(): string | undefined {
    return asked(() => this.#engine.limit());
  }

  /** A hash of the run so far, as 16 hex digits. It is the same on every platform. */
  get digest(): string {
    return asked(() => this.#engine.digest());
  }

  /** The names of the nodes: servers `n1`, `n2`, ..., then clients `c1`, .... */
  get nodes(): readonly string[] {
    return asked(() => this.#engine.describe().nodes);
  }

  /** The current result of every check and expectation. */
  get verdicts(): readonly CheckView[] {
    return asked(() => this.#engine.checks());
  }

  /** Whether the run has passed, by the same rule as the command's. Read it once the run has ended. */
  get conclusion(): "holds" | "unknown" | "violated" {
    return asked(() => this.#engine.conclusion());
  }

  /** The first violation so far. */
  get violation(): Violation | undefined {
    return asked(() => this.#engine.violation());
  }

  /** With your own nodes, the test's figures so far: operations, messages and latencies. */
  get summary(): Summary | undefined {
    return asked(() => Run.#summaryOf(this.#engine));
  }

  /** The last 200 client operations and their results. */
  get operations(): readonly OperationView[] {
    const operations = asked(() => this.#engine.operations());
    // An open operation has no such key.
    for (const operation of operations)
      if (operation.returned === undefined) delete operation.returned;
    return operations;
  }

  /** What a system under load has measured so far, as in `happens-before run --json`. It is
   * undefined for a protocol that measures nothing. */
  get measurements(): Measurements | undefined {
    return asked(() => this.#engine.measurements(true));
  }

  /** Runs up to a time, by default the scenario's end. Without an `end` line that is 10 s, or longer
   * if a line needs time to settle. It stops at a violation, and continues when called again. */
  advance(until: number = asked(() => this.#engine.length())): Stop {
    checkTime(until);
    for (;;) {
      const before = asked(() => this.#engine.time() + this.#engine.events());
      const reached = asked(() => this.#engine.advance(until));
      const stop = STOPS[reached];
      if (stop !== undefined) return stop;
      // The engine came back to breathe, or can go no further.
      const after = asked(() => this.#engine.time() + this.#engine.events());
      const isStuck = after === before && !asked(() => this.#engine.yielded());
      if (reached !== BUDGET || isStuck) return "full";
    }
  }

  /** Steps one event forward. Returns false if no event is left. */
  step(): boolean {
    return asked(() => this.#engine.step());
  }

  /** Steps one event back. Returns false at the start. */
  stepBack(): boolean {
    return asked(() => this.#engine.step_back());
  }

  /** Goes forward or back to a time in simulated µs, without stopping at violations. */
  seek(time: number): void {
    checkTime(time);
    asked(() => this.#engine.seek(time));
  }

  /** Performs an action such as `crash leader` or `c1 put x 5` now, by adding a line to the
   * scenario. Throws a `ScenarioError` and changes nothing if the action is not possible. */
  act(action: string): Edit {
    checkText("action", action);
    return asked(() => this.#engine.act(action));
  }

  /** Replaces the scenario and keeps the current time. Throws a `ScenarioError` and changes nothing
   * if the new scenario is invalid. */
  edit(text: string): void {
    checkText("text", text);
    this.#unlessFreed = asked(() => Run.#edited(this.#engine, text));
  }

  /** Draws the current moment as SVG, as `happens-before render` does. */
  svg(
    view: "stage" | "spacetime" | "sequence" = "stage",
    theme: "auto" | "light" | "dark" = "auto",
  ): string {
    checkWord("view", view, ["stage", "spacetime", "sequence"]);
    checkWord("theme", theme, ["auto", "light", "dark"]);
    return asked(() => this.#engine.still(view, theme, CAPTION_LINES));
  }

  /** A node's state as names and values, or undefined if there is no such node. */
  inspect(node: string): Readonly<Record<string, string>> | undefined {
    checkText("node", node);
    const fields = asked(() => this.#engine.inspect(node))?.fields;
    return fields && Object.fromEntries(fields);
  }

  /** Iterates over the events so far, starting with event number `from`. */
  *events(from = 0): Generator<RunEvent, void, undefined> {
    const names = this.nodes;
    const count = asked(() => this.#engine.events());
    for (let first = from; first < count; first += BATCH) {
      const most = Math.min(BATCH, count - first);
      const packed = asked(() => this.#engine.spacetime(first, most));
      for (let k = 0; k < packed.length / RECORD; k += 1)
        yield this.#event(first + k, packed.subarray(k * RECORD), names);
    }
  }

  #event(id: number, record: Uint32Array, names: readonly string[]): RunEvent {
    const [low = 0, high = 0, cause = NONE, ends = 0, what = 0] = record;
    return {
      id,
      time: low + high * 2 ** 32,
      node: names[ends & 0xffff],
      kind: KINDS[what & 0xff] ?? "other",
      cause: cause === NONE ? undefined : cause,
      words: asked(() => this.#engine.event_words(id)),
    };
  }

  /** Frees the run's memory. The run cannot be used afterwards. */
  free(): void {
    this.#unlessFreed?.free();
    this.#unlessFreed = undefined;
  }
}

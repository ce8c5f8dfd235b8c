// The types of the history checker that `wasm/checker` exports, and of the plain objects that it
// returns. A row is an operation, and a position is an index among all calls and returns.

import type { Column } from "./rows.js";

/** The progress of a check. */
export interface Progress {
  readonly steps: number;
  readonly steps_max: number;
  readonly decided: number;
  readonly parts: number;
  readonly done: boolean;
}

/** The verdict on a history, with its explanation and assumptions. */
export interface Report {
  readonly verdict: "ok" | "violated" | "unknown";
  /** The 1-based line or 0-based record index of the first unexplained return. */
  readonly first_unexplained: number | null;
  readonly first_is_certain: boolean;
  readonly operations: number;
  /** Whether the history has too little information for a verdict. `reason` says why. */
  readonly nothing_to_check: boolean;
  /** Whether the verdict is unknown because memory ran out, so a higher budget does not help. */
  readonly out_of_memory: boolean;
  readonly reason: string;
  /** Further details, one line each. */
  readonly explanation: readonly string[];
  readonly cycles: readonly Cycle[];
  /** The names of the keys that are still undecided. */
  readonly keys_undecided: readonly string[];
  readonly steps: number;
  readonly format: string;
  readonly model: string;
  readonly consistency: string;
  readonly init: string;
  readonly assumed: readonly string[];
}

/**
 * A dependency cycle: each transaction must precede the next, and the last must precede the first.
 */
export interface Cycle {
  readonly anomaly: string;
  readonly transactions: readonly {
    readonly name: string;
    readonly operations: string;
    /** The type of the edge to the next transaction. `reason` explains it. */
    readonly edge: string;
    readonly reason: string;
  }[];
}

/** The result for one key, or for the whole object if it has no keys. */
export interface Key {
  readonly name: string;
  readonly verdict: "holds" | "violated" | "undecided";
  readonly operations: number;
}

/** The interval during which an injected fault was active. */
export interface Fault {
  readonly name: string;
  readonly from: number;
  readonly to: number | null;
  /** The start and end times in ns since the test began, if recorded. */
  readonly from_ns: number | null;
  readonly to_ns: number | null;
}

/**
 * An order that explains as many returns as possible, and the operations on which it gets stuck.
 */
export interface Order {
  readonly operations: readonly number[];
  /** The state before the first step in `last`. */
  readonly before: string;
  readonly last: readonly { readonly operation: number; readonly state: string }[];
  readonly refused: readonly { readonly operation: number; readonly reason: string }[];
}

/** The explanation of a linearizability violation. */
export interface Bad {
  readonly key: number;
  readonly operation: number;
  readonly sentence: string;
  /** The length of the prefix that all valid orders share. */
  readonly agreed: number;
  readonly orders: readonly Order[];
  readonly shrunk: readonly number[];
}

/** The summary of a check, without the per-operation data. */
export interface Picture {
  /** The verdict as a heading. */
  readonly heading: string;
  readonly report: Report;
  /** The word for a position in the file. */
  readonly unit: "line" | "record" | "event";
  readonly processes: readonly string[];
  readonly keys: readonly Key[];
  readonly faults: readonly Fault[];
  readonly bad: Bad | null;
}

/** The details of a single operation. */
export interface Look {
  readonly asked: string;
  readonly answered: string | null;
  /** The rows of an order that includes the operation. `place` is its 1-based position there. */
  readonly order: readonly number[];
  readonly place: number | null;
  readonly before: string | null;
  readonly after: string | null;
}

/** An error in the input, with its line number. */
export interface Unreadable {
  readonly line: number;
  readonly reason: string;
  /** The text of the offending line. */
  readonly text: string;
}

/** The check of one history. */
export interface Checker {
  free(): void;
  advance(most: number): Progress;
  raise(stepsMax: number): void;
  picture(): Picture;
  /** The per-operation data, in the order that the `Rows` constructor expects. */
  columns(): Column[];
  order(key: number): Uint32Array;
  look(row: number): Look | undefined;
}

/** Options for reading a history. Anything that is not set is guessed. */
export interface Asking {
  readonly format?: string;
  readonly model?: string;
  readonly consistency?: string;
  /** The initial value of the object. */
  readonly init?: string;
}

/** The formats and models that the checker supports. */
export interface Choices {
  readonly formats: readonly string[];
  readonly models: readonly {
    readonly name: string;
    readonly has_start: boolean;
    readonly consistencies: readonly string[];
  }[];
}

/** Options for reading a log with vector clocks. The defaults come from the log or from ShiViz. */
export interface LogReading {
  /** The parser and the delimiter are JavaScript regular expressions. */
  readonly parser?: string;
  readonly delimiter?: string;
  /** The label of the execution to show. */
  readonly execution?: string;
}

/** A log with vector clocks, as a recording that the player plays. */
export interface Log {
  readonly recording: string;
  readonly execution: string;
  readonly executions: readonly string[];
}

/** The constructor takes `asking` as JSON, and throws an `Unreadable` for invalid input. */
export interface CheckerClass {
  new (text: string, stepsMax: number, asking: string): Checker;
}

/** The exports of the WebAssembly module. */
export interface CheckerModule {
  /** Returns and clears the message of the last panic. */
  take_panic_message(): string | undefined;
  /** Decodes a UTF-8 or UTF-16 file. Throws `Unreadable`. */
  decode(bytes: Uint8Array): string;
  readonly Checker: CheckerClass;
  choices(): Choices;
  is_log(text: string): boolean;
  /** Converts a log with vector clocks to a recording. Throws `Unreadable`. */
  read_log(text: string, parser?: string, delimiter?: string, execution?: string): Log;
}

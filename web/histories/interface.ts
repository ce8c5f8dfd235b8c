// The checker of histories as the page knows it: what `wasm/checker` exports, with the shapes of
// the plain objects that cross. A row is an operation; places are among all calls and returns.

import type { Column } from "./rows.js";

/** How far a check is. */
export interface Progress {
  readonly steps: number;
  readonly steps_max: number;
  readonly decided: number;
  readonly parts: number;
  readonly done: boolean;
}

/** The verdict in words. */
export interface Report {
  readonly verdict: "ok" | "violated" | "unknown";
  /** Line from 1, or index of the record from 0. */
  readonly first_unexplained: number | null;
  readonly first_is_certain: boolean;
  readonly operations: number;
  /** With the verdict unknown: the history cannot settle it, and `reason` says why. */
  readonly nothing_to_check: boolean;
  /** It is unknown, and a higher budget does not help. */
  readonly out_of_memory: boolean;
  readonly reason: string;
  /** What there is to say beyond that, a line each. */
  readonly explanation: readonly string[];
  readonly cycles: readonly Cycle[];
  /** Names of keys of which nothing is known. */
  readonly keys_undecided: readonly string[];
  readonly steps: number;
  readonly format: string;
  readonly model: string;
  readonly consistency: string;
  readonly init: string;
  readonly assumed: readonly string[];
}

/** Transactions of which each comes before the next, and the last before the first. */
export interface Cycle {
  readonly anomaly: string;
  readonly transactions: readonly {
    readonly name: string;
    readonly operations: string;
    /** The dependency of the next one, and why there is one. */
    readonly edge: string;
    readonly reason: string;
  }[];
}

/** One key, or all of an object without keys. */
export interface Key {
  readonly name: string;
  readonly verdict: "holds" | "violated" | "undecided";
  readonly operations: number;
}

/** What was wrong with the system for a while. */
export interface Fault {
  readonly name: string;
  readonly from: number;
  readonly to: number | null;
  /** When it began and ended, ns since the test began, if the file says so. */
  readonly from_ns: number | null;
  readonly to_ns: number | null;
}

/** An order that comes as far as any, and what it comes to grief on. */
export interface Order {
  readonly operations: readonly number[];
  /** The state before the first of `last`. */
  readonly before: string;
  readonly last: readonly { readonly operation: number; readonly state: string }[];
  readonly refused: readonly { readonly operation: number; readonly reason: string }[];
}

/** Why a history is bad. */
export interface Bad {
  readonly key: number;
  readonly operation: number;
  readonly sentence: string;
  /** With so many operations all orders begin. */
  readonly agreed: number;
  readonly orders: readonly Order[];
  readonly shrunk: readonly number[];
}

/** What is said once. */
export interface Picture {
  /** The verdict as a heading. */
  readonly heading: string;
  readonly report: Report;
  /** What places in the source are called. */
  readonly unit: "line" | "record" | "event";
  readonly processes: readonly string[];
  readonly keys: readonly Key[];
  readonly faults: readonly Fault[];
  readonly bad: Bad | null;
}

/** A single operation. */
export interface Look {
  readonly asked: string;
  readonly answered: string | null;
  /** An order that takes it, and its place in it, from 1. */
  readonly order: readonly number[];
  readonly place: number | null;
  readonly before: string | null;
  readonly after: string | null;
}

/** Why a text cannot be read. */
export interface Unreadable {
  readonly line: number;
  readonly reason: string;
  /** The line itself. */
  readonly text: string;
}

/** The check of one history. */
export interface Checker {
  free(): void;
  advance(most: number): Progress;
  raise(stepsMax: number): void;
  picture(): Picture;
  /** As `rows.ts` names them. */
  columns(): Column[];
  order(key: number): Uint32Array;
  look(row: number): Look | undefined;
}

/** How a history is to be read; what is not said is guessed. */
export interface Asking {
  readonly format?: string;
  readonly model?: string;
  readonly consistency?: string;
  /** What the object holds at first. */
  readonly init?: string;
}

/** All that a history can be read as. */
export interface Choices {
  readonly formats: readonly string[];
  readonly models: readonly {
    readonly name: string;
    readonly has_start: boolean;
    readonly consistencies: readonly string[];
  }[];
}

/** How a log with vector clocks is to be read; what is not said is the log's own, or ShiViz's. */
export interface LogReading {
  /** Regular expressions of JavaScript. */
  readonly parser?: string;
  readonly delimiter?: string;
  /** Label of the execution that is meant. */
  readonly execution?: string;
}

/** A log with vector clocks, as a recording that the player plays. */
export interface Log {
  readonly recording: string;
  readonly execution: string;
  readonly executions: readonly string[];
}

/** Its constructor throws an `Unreadable`; `asking` is JSON. */
export interface CheckerClass {
  new (text: string, stepsMax: number, asking: string): Checker;
}

/** All that the module does. */
export interface CheckerModule {
  /** The message of the last panic, once. */
  take_panic_message(): string | undefined;
  /** The text of a file in UTF-8 or UTF-16. Throws `Unreadable`. */
  decode(bytes: Uint8Array): string;
  readonly Checker: CheckerClass;
  choices(): Choices;
  is_log(text: string): boolean;
  /** Throws an `Unreadable`. */
  read_log(text: string, parser?: string, delimiter?: string, execution?: string): Log;
}

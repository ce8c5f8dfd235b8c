// The types of the history checker that `wasm/checker` exports, and of the plain objects that it
// returns. A row is an operation, and a position is an index among all calls and returns.

import type {
  Choices,
  HistoryLook as Look,
  HistoryPicture as Picture,
  HistoryProgress as Progress,
  Log,
} from "../generated/checker.js";
import type { Column } from "./rows.js";

export type { Choices, Log, Look, Picture, Progress };
export type {
  Asking,
  HistoryBad as Bad,
  HistoryBand as Fault,
  HistoryCycle as Cycle,
  HistoryKey as Key,
  HistoryOrder as Order,
  HistoryReport as Report,
  Unreadable,
} from "../generated/checker.js";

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

/** Options for reading a log with vector clocks. The defaults come from the log or from ShiViz. */
export interface LogReading {
  /** The parser and the delimiter are JavaScript regular expressions. */
  readonly parser?: string;
  readonly delimiter?: string;
  /** The label of the execution to show. */
  readonly execution?: string;
}

/** The constructor takes `asking` as JSON, and throws an `Unreadable` for invalid input. */
export interface CheckerClass {
  new (text: string, stepsMax: number, asking: string): Checker;
}

/** The exports of the WebAssembly module. */
export interface CheckerModule {
  /** Returns and clears the message of the last panic. */
  take_panic_message(): string | undefined;
  /** Decodes a file in UTF-8, or in UTF-16 with a byte order mark. Throws `Unreadable`. */
  decode(bytes: Uint8Array): string;
  readonly Checker: CheckerClass;
  choices(): Choices;
  is_log(text: string): boolean;
  /** Converts a log with vector clocks to a recording. Throws `Unreadable`. */
  read_log(text: string, parser?: string, delimiter?: string, execution?: string): Log;
}

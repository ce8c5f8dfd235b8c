// The engine's data types that the npm package exports. They are a promise to its users,
// so they are written by hand. `data.ts` checks that the engine still has their fields.

/** An error in a scenario, such as "unknown action “partion”.", with a hint: "Did you mean partition?" */
export interface Diagnostic {
  line: number;
  column: number;
  length: number;
  message: string;
  hint: string;
}

/** A line that an action writes, with its number from 1. `replaced` is the whole new scenario. */
export interface Edit {
  line: number;
  text: string;
  at: number;
  replaced: string;
}

export type CheckStatus = "holds" | "violated" | "unknown" | "not judged" | "not due";

export interface CheckView {
  plain: string;
  formal: string;
  status: CheckStatus;
  detail: string /* "violated at 1.318 s", "18 operations" */;
  expected: boolean;
  line?: number | undefined;
  /** Whether the rest of the run may still decide it, and nothing demands a result yet. */
  is_pending?: boolean | undefined;
}

export interface OperationView {
  client: string;
  request: string;
  answer: string;
  invoked: number;
  returned?: number | undefined;
  state: "open" | "ok" | "gave up";
}

export interface Violation {
  time: number;
  event: number;
  check: string;
  /** What has gone wrong, in a few words: "A result is invalid". Recordings do not have it. */
  failure?: string | undefined;
  statement: string /* "Two leaders in term 2: n1 and n4." */;
  /** The statement without the hint or the quotation from a log that it ends with. */
  summary?: string | undefined;
  /** Which rule of the protocol to look at. In a recording it is only part of `statement`. */
  hint?: string | undefined;
  cause: string;
  cause_time?: number | undefined;
  repair?: { bug: string; label: string } | undefined;
  /** With users' own nodes: the scenario's line at which the program failed, or the event at which
   * an operation with an invalid result ended. */
  blame?: { line?: number; event?: number } | undefined;
  expected: boolean;
}

/** A measurement that is sampled every 250 ms. */
export type SampledMeasure =
  | "load"
  | "retries"
  | "throughput"
  | "goodput"
  | "errors"
  | "queue-depth"
  | "mean-latency"
  | "p50"
  | "p95"
  | "p99";

/** A measurement, by its name in scenarios. */
export type Measure =
  | SampledMeasure
  | "overall-mean-latency"
  | "overall-p50"
  | "overall-p99"
  | "overall-errors"
  | "success-rate";

/** What a system under load has measured. Times and latencies are virtual µs. */
export interface Measurements {
  /** The number of new requests since the run began. */
  requests: number;
  /** The latest values. A latency has none while there are no replies. */
  last: Record<Measure, number | undefined>;
  series: Partial<Record<SampledMeasure, [time: number, value: number][]>>;
}

/** The statistics of a test of users' own nodes. See `happens_before_maelstrom::Summary`. */
export interface Summary {
  operations: { started: number; ok: number; failed: number; unknown: number };
  server_messages: number;
  latency?: Quantiles | undefined;
  stable_latency?: Quantiles | undefined;
}

export interface Quantiles {
  median_us: number;
  p99_us: number;
  max_us: number;
}

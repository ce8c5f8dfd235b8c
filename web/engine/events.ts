// The events that a player fires, and their `detail` objects.

import type { CheckView, Diagnostic } from "./published.js";

/** The run is ready. This event fires again whenever a scenario is opened. */
export interface ReadyDetail {
  /** The current time, in virtual µs. */
  readonly time: number;
  /** A hash of the run so far, as 16 hex digits. */
  readonly digest: string;
}

/** A caption was shown, or a node changed its state. */
export interface EventDetail {
  /** When it happened, in virtual µs. */
  readonly time: number;
  /** A sentence such as "n3 leads term 2." */
  readonly text: string;
}

/** A check's result changed. */
export interface VerdictDetail {
  /** When it changed, in virtual µs. */
  readonly time: number;
  /** The check's plain name, such as "One leader per term". */
  readonly check: string;
  readonly status: CheckView["status"];
}

/** The run has reached its end. */
export interface EndDetail extends ReadyDetail {}

/** The scenario cannot be played, or a command failed. */
export interface ErrorDetail {
  readonly message: string;
  /** The errors in the scenario, with their positions. */
  readonly diagnostics: readonly Diagnostic[];
}

/** Maps the name of each of the element's events to the type of its `detail`. */
export interface Told {
  ready: ReadyDetail;
  event: EventDetail;
  verdict: VerdictDetail;
  end: EndDetail;
  error: ErrorDetail;
}

/** Fires an event on the element. */
export type Tell = <K extends keyof Told>(name: K, detail: Told[K]) => void;

// Options and helpers for opening a run.

import type { Moved } from "./places.js";
import { hasLine } from "../shared/scenario-line.js";

/** The options with which a run is opened. */
export interface Opening {
  /** The time at which it opens, in virtual µs. */
  readonly timeUs?: number;
  /** Virtual µs per second of real time. If 0 or missing, the run's default pace is used. */
  readonly paceUs?: number;
  /** Starts playback automatically, unless the user prefers reduced motion. */
  readonly playing?: boolean;
  /** Makes "Play from here" the primary button. */
  readonly fromHere?: boolean;
  /** The positions of nodes that the user has moved in the picture. */
  readonly places?: Moved;
  /** The scenario with goals that this one was made from, which its tasks are judged against. */
  readonly original?: string;
  /** The expected digests at the opening time and before it, and the version that computed them. */
  readonly made?: { readonly digest: string; readonly way: string; readonly version: string };
}

/** The scenario inside the element, from a `text/happens-before` script or a `<pre>`. */
export function textOfChild(element: HTMLElement): string | undefined {
  const child = element.querySelector(
    ':scope > script[type="text/happens-before"], :scope > pre, :scope > p > pre',
  );
  const text = child?.textContent?.trim();
  return text ? `${text}\n` : undefined;
}

/** Whether a URL fragment looks like an encoded run, as opposed to the name of a scenario. */
export function holdsRun(fragment: string): boolean {
  return /^\d+=/.test(fragment);
}

export const hasGoals = (scenario: string): boolean => hasLine(scenario, "goal");

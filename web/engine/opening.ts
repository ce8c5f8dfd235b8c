// How a run is opened: its text, its instant, its pace.

import type { Moved } from "./places.js";

/** How a run is opened. */
export interface Opening {
  /** Instant, virtual µs. */
  readonly timeUs?: number;
  /** Virtual µs for each second on screen; 0 or nothing leaves it to the run. */
  readonly paceUs?: number;
  /** Starts by itself (not with reduced motion). */
  readonly playing?: boolean;
  /** "Play from here" is the filled button. */
  readonly fromHere?: boolean;
  /** Nodes that a hand has moved on the picture. */
  readonly places?: Moved;
  /** The scenario with goals that this one was made from, which its tasks are judged against. */
  readonly original?: string;
  /** Digest that the run should have there, those on the way, and the version that says so. */
  readonly made?: { readonly digest: string; readonly way: string; readonly version: string };
}

/** The scenario that stands inside the tag: in a script of its own type, or in a `<pre>`. */
export function textOfChild(element: HTMLElement): string | undefined {
  const child = element.querySelector(
    ':scope > script[type="text/happens-before"], :scope > pre, :scope > p > pre',
  );
  const text = child?.textContent?.trim();
  return text ? `${text}\n` : undefined;
}

/** Whether a fragment claims to hold a run (and not the name of one in the catalogue). */
export function holdsRun(fragment: string): boolean {
  return /^\d+=/.test(fragment);
}

export const hasGoals = (scenario: string): boolean => /^[ \t]*goal\s/m.test(scenario);

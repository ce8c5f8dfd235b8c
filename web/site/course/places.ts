// Where the reader last was in each route, in each assignment and in the whole course. Only looking at
// a lesson is no work, so this is remembered as a preference is.

import { erase, fieldsOf, read, readJson } from "../../shared/store.js";
import { remember } from "../../shared/theme-choice.js";

const STORAGE_KEY = "places";

export interface Place {
  /** The step's key. */
  readonly step: string;
  /** The reader had come to the lesson's takeaway. */
  readonly isAtEnd: boolean;
  readonly atMs: number;
}

export function readPlace(value: unknown): Place | undefined {
  const { step, isAtEnd, atMs } = fieldsOf(value);
  const isValid = typeof step === "string" && typeof atMs === "number" && Number.isFinite(atMs);
  return isValid ? { step, isAtEnd: isAtEnd === true, atMs } : undefined;
}

const byTime = (a: Place, b: Place): number =>
  b.atMs - a.atMs || (JSON.stringify(a) < JSON.stringify(b) ? 1 : -1);

/** By the name of the route or assignment, which is empty for the whole course. The latest is first. */
export function places(): Map<string, Place> {
  const entries = Object.entries(fieldsOf(readJson(STORAGE_KEY))).flatMap(([name, value]) => {
    const place = readPlace(value);
    return place ? [[name, place] as const] : [];
  });
  return new Map(entries.toSorted(([, a], [, b]) => byTime(a, b)));
}

/** Of two places in one itinerary, the later one stays. */
export function mergePlaces(added: ReadonlyMap<string, Place>): void {
  const all = places();
  for (const [name, place] of added)
    all.set(name, [place, all.get(name) ?? place].toSorted(byTime)[0] ?? place);
  if (all.size > 0) remember(STORAGE_KEY, JSON.stringify(Object.fromEntries(all)));
}

export function notePlace(itinerary: string, step: string, isAtEnd: boolean): void {
  // It is the latest even if an imported place was dated by a clock that is ahead.
  const atMs = Math.max(Date.now(), ...[...places().values()].map((it) => it.atMs + 1));
  mergePlaces(new Map([[itinerary, { step, isAtEnd, atMs }]]));
}

export const forgetPlaces = (): void => erase(STORAGE_KEY);

/** Earlier releases stored progress, but no place. */
export const hasBegunCourse = (): boolean =>
  read(STORAGE_KEY) !== undefined || (read("course") ?? "{}") !== "{}";

// What the page knows of a protocol's source: which function handles what, and where each rule is
// marked. Written by the build, from the same commit as the engine; fetched by `source-files.ts`.

import type { Handled } from "../../engine/interface.js";

/** A function as it stands in its file. */
export interface SourceFunction {
  readonly name: string;
  /** From the repository's root. */
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

/** A function by its place, and a line of its file, or 0. */
export type SourcePlace = readonly [number, number];

/** What is known of a protocol's handlers. */
export interface Source {
  readonly functions: readonly SourceFunction[];
  /** By the kind of message. */
  readonly messages: Readonly<Record<string, readonly SourcePlace[]>>;
  /** By the timer's place: its name, its handlers. */
  readonly timers: readonly (readonly [string, readonly SourcePlace[]])[];
  /** By the event's name: where it is marked. */
  readonly marks: Readonly<Record<string, readonly SourcePlace[]>>;
  /** Handlers of `request`, `disk`, `order` and `boot`. */
  readonly entries: Readonly<Record<string, readonly SourcePlace[]>>;
}

/** A function to show, and which of its lines are meant. */
export interface Excerpt {
  readonly of: SourceFunction;
  readonly lines: readonly number[];
}

/** Who handles it: of clients their own functions, of servers all others. */
export function handlersOf(source: Source, handled: Handled): Excerpt[] {
  const places = placesOf(source, handled);
  const own = places.filter(
    ([place]) => isClients(source.functions[place]?.name ?? "") === handled.client,
  );
  return excerpts(source, own.length > 0 ? own : places);
}

/** Where a rule is marked. */
export function marksOf(source: Source, event: string): Excerpt[] {
  return excerpts(source, source.marks[event] ?? []);
}

/** The protocol's word for a timer. */
export function timerName(source: Source, { timer }: Handled): string {
  return timer === undefined ? "" : (source.timers[timer]?.[0] ?? "");
}

function placesOf(source: Source, { what, kind, timer }: Handled): readonly SourcePlace[] {
  if (what === "message") return source.messages[kind] ?? [];
  if (what === "timer") return timer === undefined ? [] : (source.timers[timer]?.[1] ?? []);
  return source.entries[what] ?? [];
}

function isClients(name: string): boolean {
  return name.startsWith("Client::");
}

/** Each function once. */
function excerpts(source: Source, places: readonly SourcePlace[]): Excerpt[] {
  const found = new Map<number, number[]>();
  for (const [place, line] of places) {
    const lines = found.get(place) ?? [];
    found.set(place, line > 0 ? [...lines, line] : lines);
  }
  return [...found].flatMap(([place, lines]) => {
    const of = source.functions[place];
    return of === undefined ? [] : [{ of, lines }];
  });
}

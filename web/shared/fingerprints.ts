// Hides the checksums that tools write into a scenario: the pinned `# run:` note after a caption, and
// the `# digest:` line. They mean nothing to a reader, but an edit must keep them, because the notes
// hide the captions that the edit has made untrue.

import { directiveIn, directivesIn, noteIn } from "./scenario-source.js";
import { captionIn } from "./scenario-line.js";

/** A note that lacks its pins has just been typed by an author, and stays visible. "any" needs none. */
const PINNED = /^(?:any|[a-z]+(?:[ \t]+[0-9a-f]{10})+)$/;
/** A changed line that shares fewer characters than this with its old self is a new line. */
const LEAST_SHARED = 8;

interface Line {
  readonly shown: string;
  /** The hidden end of the line; empty if there is none. */
  readonly note: string;
}

const isCaption = (line: string): boolean => captionIn(line) !== undefined;

function split(line: string): Line {
  const run = isCaption(line) ? directivesIn(line).at(-1) : undefined;
  if (run?.keyword !== "run" || !PINNED.test(run.text)) return { shown: line, note: "" };
  const [start, ending] = [line.slice(0, run.start).trimEnd(), line.endsWith("\r") ? "\r" : ""];
  return { shown: start + ending, note: line.slice(start.length, line.length - ending.length) };
}

function join({ shown, note }: Line): string {
  if (note === "" || !isCaption(shown) || directiveIn(shown, "run")) return shown;
  return shown.endsWith("\r") ? `${shown.slice(0, -1)}${note}\r` : shown + note;
}

export function isDigestLine(line: string): boolean {
  return /^[0-9a-f]{16}\b/.test(noteIn(line, "digest") ?? "");
}

/** The editor hides a digest only at the end, where that changes no line's number. */
function finalDigest(scenario: string): string {
  const start = scenario.trimEnd().lastIndexOf("\n") + 1;
  return start > 0 && isDigestLine(scenario.slice(start).trimEnd()) ? scenario.slice(start) : "";
}

export function withoutRunNote(line: string): string {
  return split(line).shown;
}

export function withoutFingerprints(scenario: string): string {
  return new Fingerprints(scenario).shown;
}

/** How many items two sequences share at their start, and how many more at their end. */
function sharedEnds(a: ArrayLike<string>, b: ArrayLike<string>): [start: number, end: number] {
  const most = Math.min(a.length, b.length);
  let [start, end] = [0, 0];
  while (start < most && a[start] === b[start]) start += 1;
  while (start + end < most && a[a.length - 1 - end] === b[b.length - 1 - end]) end += 1;
  return [start, end];
}

function isSameLine(before: string, after: string): boolean {
  const [start, end] = sharedEnds(before, after);
  return start + end >= LEAST_SHARED;
}

/** The fingerprints of a scenario that is being edited without them. */
export class Fingerprints {
  readonly #digest: string;
  /** The note of every line that has had one, so that a line that is moved or undone gets it back. */
  readonly #known = new Map<string, string>();
  #lines: readonly Line[];

  constructor(scenario: string) {
    this.#digest = finalDigest(scenario);
    const body = scenario.slice(0, scenario.length - this.#digest.length);
    this.#lines = body.split("\n").map(split);
  }

  /** The scenario as the user sees it. */
  get shown(): string {
    return this.#lines.map(({ shown }) => shown).join("\n");
  }

  /** Takes what the user sees after a change, and returns the whole scenario. */
  edit(shown: string): string {
    const old = this.#lines;
    const now = shown.split("\n");
    const [start, end] = sharedEnds(
      old.map((line) => line.shown),
      now,
    );
    const removed = old.slice(start, old.length - end);
    const added = now.slice(start, now.length - end);
    for (const line of removed)
      if (line.note !== "" && isCaption(line.shown)) this.#known.set(line.shown, line.note);
    this.#lines = [
      ...old.slice(0, start),
      ...this.#inherit(removed, added),
      ...old.slice(old.length - end),
    ];
    const body = this.#lines.map(join).join("\n");
    if (this.#digest === "" || shown.trim() === "" || now.some(isDigestLine)) return body;
    return `${body}${body.endsWith("\n") ? "" : "\n"}${this.#digest}`;
  }

  /** Gives each new line the note of the line that it is a copy or a rewording of. */
  #inherit(removed: readonly Line[], added: readonly string[]): Line[] {
    const unused = new Set(removed);
    const take = (matches: (line: Line) => boolean): string | undefined => {
      const line = [...unused].find(matches);
      if (line) unused.delete(line);
      return line?.note;
    };
    const kept = added.map((shown) => take((line) => line.shown === shown));
    // Typing changes a line or two. More than that is pasted, and may be another scenario.
    const isTyped = removed.length === 1 || added.length === 1;
    return added.map((shown, k) => {
      const isReworded = (line: Line): boolean =>
        isTyped && removed.length <= 2 && line.note !== "" && isSameLine(line.shown, shown);
      return { shown, note: kept[k] ?? take(isReworded) ?? this.#known.get(shown) ?? "" };
    });
  }
}

// Helps to display a scenario: finds a line's keyword and the playhead's position. It does not
// parse.

import type { LineView } from "../../engine/interface.js";
import { isCaption, withoutFingerprints, withoutRunNote } from "../../shared/fingerprints.js";
import { withoutTaskNote } from "./tasks.js";
import { directiveIn, isCommentOrBlank } from "../../shared/scenario-source.js";

const HEAD = /^(\s*)(at\s+\S+|\S+)?/;
export const BEARS_OUT = /"\s+bears out\s+"(?:[^"\\]|\\.)*"/;

/** The range of a line's keyword. In "at 900ms crash n1", the keyword is "at 900ms". */
export function keywordOf(line: string): { start: number; end: number } {
  if (isCommentOrBlank(line)) return { start: 0, end: 0 };
  const [, indent = "", keyword = ""] = HEAD.exec(line) ?? [];
  return { start: indent.length, end: indent.length + keyword.length };
}

/** A line as it is displayed: without a quiz's answer, a caption's pins and highlights, or a goal's
 * solution. */
export function withoutSpoilers(line: string): string {
  const shown = withoutRunNote(withoutTaskNote(line));
  const point = isCaption(shown) ? directiveIn(shown, "point") : undefined;
  return (point ? shown.slice(0, point.start).trimEnd() : shown).replace(BEARS_OUT, '"');
}

/** A scenario to paste elsewhere. Without their pins, the captions that are not true of this run would
 * be shown, so they are left out. */
export function copyOf(scenario: string, views: readonly LineView[]): string {
  const isHidden = (line: string, k: number): boolean =>
    views[k]?.state === "skipped" && withoutRunNote(line) !== line;
  const lines = scenario.split("\n").filter((line, k) => !isHidden(line, k));
  return withoutFingerprints(lines.join("\n"));
}

/** The index of the line that follows the playhead. */
export function playheadLine(lines: readonly LineView[], nowUs: number): number {
  const ahead = lines.findIndex((line) => line.at !== undefined && line.at > nowUs);
  if (ahead >= 0) return ahead;
  const played = lines.findLastIndex((line) => line.at !== undefined);
  if (played >= 0) return played + 1;
  const standing = lines.findIndex((line) => line.state === "standing");
  return standing >= 0 ? standing : lines.length;
}

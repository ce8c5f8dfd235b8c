// Helps to display a scenario: finds a line's keyword and the playhead's position. It does not
// parse.

import type { LineView } from "../../engine/interface.js";
import { withoutPinnedNote } from "../../shared/fingerprints.js";
import { withoutTaskNote } from "./tasks.js";

const HEAD = /^(\s*)(at\s+\S+|\S+)?/;

/** The range of a line's keyword. In "at 900ms crash n1", the keyword is "at 900ms". */
export function keywordOf(line: string): { start: number; end: number } {
  if (/^\s*(?:#|\/\/)/.test(line)) return { start: 0, end: 0 };
  const [, indent = "", keyword = ""] = HEAD.exec(line) ?? [];
  return { start: indent.length, end: indent.length + keyword.length };
}

/** A line as it is displayed: without a quiz's answer, a caption's pins, or a goal's solution. */
export function withoutSpoilers(line: string): string {
  return withoutPinnedNote(withoutTaskNote(line)).replace(/"\s+bears out\s+"(?:[^"\\]|\\.)*"/, '"');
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

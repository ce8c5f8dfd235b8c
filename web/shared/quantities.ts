// Counts, sizes, paces and messages in words, as the page says them and a tag does not.

import * as texts from "#texts";
import { PACES } from "./format.js";

/** "in 4.8 s": how long until then on screen at this pace. */
export function countdownText(fromUs: number, toUs: number, paceUs: number): string {
  const seconds = Math.max(0, toUs - fromUs) / paceUs;
  if (seconds >= 90) return texts.inMinutes(Math.round(seconds / 60));
  return seconds >= 10
    ? texts.inSeconds(String(Math.round(seconds)))
    : texts.inSeconds(seconds.toFixed(1));
}

/** The next slower (-1) or faster (1) pace. */
export function neighbourPace(paceUs: number, direction: 1 | -1): number {
  const at = PACES.indexOf(paceUs);
  const next = PACES[at < 0 ? 3 : at + direction];
  return next ?? paceUs;
}

/** "slow motion" below real time, "time lapse" above it. */
export function paceName(paceUs: number): string {
  if (paceUs === 1_000_000) return texts.realTime;
  return paceUs < 1_000_000 ? texts.slowMotion : texts.timeLapse;
}

/** "1,506" */
export function countText(count: number): string {
  return count.toLocaleString(texts.language);
}

/** "9,120", "12 kB" */
export function bytesText(bytes: number): string {
  return bytes < 10_000 ? countText(bytes) : `${countText(Math.round(bytes / 1000))} kB`;
}

/** "1,506 ms" */
export function millisecondsText(us: number): string {
  return `${countText(Math.round(us / 1000))} ms`;
}

/** "n3->n1 append #4" out of "drop n3->n1 append #4". */
export function messageName(action: string): string {
  return /\S+->\S+ \S+ #\d+/.exec(action)?.[0] ?? action;
}

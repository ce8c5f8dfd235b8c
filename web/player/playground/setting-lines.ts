// Reads and writes the lines of a scenario that the settings control. Every other byte is kept.

import type { Parameter } from "../../engine/interface.js";

/** The lowest and highest value of a range, which are equal for a single value. */
export type Range = readonly [low: number, high: number];

/** The settings that every protocol has. */
export const GENERAL_SETTINGS = [
  "nodes",
  "seed",
  "latency",
  "loss",
  "duplicate",
  "reorder",
  "bandwidth",
  "order",
  "disk",
  "timing",
  "failures",
];

/** The usual order of a scenario's first lines. */
const ORDER = ["scenario", "protocol", ...GENERAL_SETTINGS, "set", "client"];

/** Matches a setting's line, but not the line for one link such as `loss n1->n2 5%`. */
function lineOf(setting: string): RegExp {
  const words = setting.replaceAll(" ", "[ \\t]+");
  return new RegExp(
    `^([ \\t]*${words}[ \\t]+)(?![^\\s\\d][^\\s#]*[ \\t]*(?:->|--|[–—→]))(\\S.*?)([ \\t]*(?:(?:#|//).*)?(?:\\r?\\n|$))`,
    "m",
  );
}

/** The value of a setting such as `nodes` or `set heartbeat`, if the scenario has a line for it. */
export function readSetting(text: string, setting: string): string | undefined {
  return lineOf(setting).exec(text)?.[2];
}

/** The scenario with a new value for a setting, or without its line. */
export function writeSetting(text: string, setting: string, value: string | undefined): string {
  if (readSetting(text, setting) === undefined)
    return value === undefined ? text : addLine(text, `${setting} ${value}`);
  return text.replace(lineOf(setting), (_line, before: string, _old, after: string) =>
    value === undefined ? "" : before + value + after,
  );
}

/** Adds a line below the last one that usually comes before it. */
export function addLine(text: string, line: string): string {
  const ending = text.includes("\r\n") ? "\r\n" : "\n";
  const earlier = ORDER.slice(0, ORDER.indexOf(firstWord(line)) + 1);
  const lines = text.split(/(?<=\n)/);
  const place = lines.findLastIndex((known) => earlier.includes(firstWord(known))) + 1;
  const isLast = lines[place - 1]?.endsWith("\n") === false;
  return lines.toSpliced(place, 0, isLast ? ending + line : line + ending).join("");
}

function firstWord(line: string): string {
  return line.trim().split(/\s/, 1)[0] ?? "";
}

function unitUs(unit: string): number {
  if (/^(?:[uµμ]|micro)/.test(unit)) return 1;
  if (/^(?:ms|milli)/.test(unit)) return 1000;
  if (unit.startsWith("m")) return 60_000_000;
  return unit.startsWith("h") ? 3_600_000_000 : 1_000_000;
}

/** Reads `75ms`, `20ms..40ms` or `20 to 40 ms` as µs. */
export function parseDurations(value: string): Range {
  const [low, high = low] = value.matchAll(/(\d+(?:\.\d+)?)\s*(?!to\b)([a-zµμ]*)/g);
  const lastUnit = high?.[2] ?? "";
  const us = (match: RegExpExecArray | undefined): number =>
    Math.round(Number(match?.[1] ?? 0) * unitUs(match?.[2] || lastUnit));
  return [us(low), us(high)];
}

const duration = (us: number): string =>
  us > 0 && us % 1_000_000 === 0 ? `${us / 1_000_000}s` : `${us / 1000}ms`;

/** Writes µs as `75ms` or `20ms..40ms`. */
export function formatDurations([low, high]: Range): string {
  return low === high ? duration(low) : `${duration(low)}..${duration(high)}`;
}

/** A parameter's value in a scenario, in the form of its declared default. */
export function readParameter(text: string, parameter: Parameter): Range {
  const { name, unit } = parameter;
  const value = readSetting(text, `set ${name}`);
  if (value === undefined) return parameter.default;
  if (unit === "Duration" || unit === "DurationRange") return parseDurations(value);
  const number = unit === "Count" ? Number(value) : unit.Choice.indexOf(value);
  return [number, number];
}

/** A parameter's value as a scenario writes it. */
export function formatParameter({ unit }: Parameter, value: Range): string {
  if (unit === "Duration" || unit === "DurationRange") return formatDurations(value);
  return unit === "Count" ? String(value[0]) : (unit.Choice[value[0]] ?? "");
}

// Lays out a history. Each key has a band, each process has a lane in it, and each operation has a
// bar with its linearization point. Many processes can also be packed into fewer lanes. The axis
// spaces the visible calls and returns either evenly or by time. This file does not touch the DOM.

import type { Bad, Picture } from "./interface.js";
import { Fate, NEVER } from "./rows.js";
import type { Rows } from "./rows.js";

/** The height of a lane, and of the heading above a band's lanes, in CSS px. */
export const PITCH = 50;
export const HEAD = 34;

/** With more processes than this, they share lanes by default. */
const MANY_PROCESSES = 12;

/** A horizontal line of operations that do not overlap. */
export interface Lane {
  /** The index in `Picture.processes`, or undefined if several processes share the lane. */
  readonly process: number | undefined;
  /** The lane's rows, in call order. */
  readonly rows: readonly number[];
}

/** An order in which the operations of a band could have taken effect. */
export interface Thread {
  readonly rows: ArrayLike<number>;
  /** The 1-based position of each row in the whole order, which includes hidden rows. */
  readonly numbers: ArrayLike<number>;
  /** The axis position of each row's linearization point. */
  readonly along: Float64Array;
}

/** The lanes of one key. */
export interface Band {
  readonly key: number;
  readonly lanes: readonly Lane[];
  /** The distance from the top of the scene, in px. */
  readonly top: number;
  readonly height: number;
}

/** The view options that determine the layout. */
export interface Choice {
  /** The key to show, or undefined for all keys. */
  readonly key: number | undefined;
  /** The rows to show, or undefined for all rows. */
  readonly only: ReadonlySet<number> | undefined;
  /** Whether processes share lanes. */
  readonly packed: boolean;
  /** Whether the axis is time. Otherwise, calls and returns are evenly spaced. */
  readonly timed: boolean;
}

/** The layout of a history. */
export class Scene {
  readonly bands: readonly Band[];
  /** The length of the axis, which is the number of visible events. */
  readonly length: number;
  readonly height: number;
  /** Whether processes share lanes. */
  readonly packed: boolean;
  /** Whether the axis is time. */
  readonly timed: boolean;
  readonly #rows: Rows;
  /** The sorted positions of all visible events. */
  readonly #positions: Uint32Array;
  /** Each row's lane within its band, plus one. Hidden rows have 0. */
  readonly #laneOf: Uint32Array;
  /** The time axis, if there is one. It has the same length as the evenly spaced axis. */
  readonly #clock: Clock | undefined;

  constructor(rows: Rows, picture: Picture, choice: Choice) {
    this.#rows = rows;
    this.packed = choice.packed;
    this.#laneOf = new Uint32Array(rows.length);
    const shown = chosen(rows, choice);
    this.#positions = positionsOf(rows, shown);
    this.length = this.#positions.length;
    this.#clock = choice.timed ? clockOf(rows, shown, this.#positions) : undefined;
    this.timed = this.#clock !== undefined;
    this.bands = this.#layOut(
      shown,
      choice.key === undefined ? keysInOrder(picture) : [choice.key],
      choice.packed,
    );
    const last = this.bands.at(-1);
    this.height = last ? last.top + last.height : 0;
  }

  /** Whether a row is drawn. */
  has(row: number): boolean {
    return (this.#laneOf[row] ?? 0) > 0;
  }

  bandOf(row: number): Band | undefined {
    if (!this.has(row)) return undefined;
    return this.bands.find((band) => band.key === this.#rows.key[row]);
  }

  /** The index of a row's lane within its band. */
  laneOf(row: number): number {
    return (this.#laneOf[row] ?? 0) - 1;
  }

  /** The axis position at which a row's bar starts. */
  from(row: number): number {
    return this.along(this.#rows.call[row] ?? 0);
  }

  /** The axis position at which a row's bar ends: the end of the axis if it never returned. */
  to(row: number): number {
    const end = this.#rows.end[row] ?? NEVER;
    return end === NEVER ? this.length : this.along(end);
  }

  /** Converts an event's position among all events to an axis position. */
  along(position: number): number {
    const index = lowerBound(this.#positions, position);
    return this.#clock?.along[Math.min(index, this.length - 1)] ?? index;
  }

  /** Converts an axis position to the position of the nearest event among all events. */
  positionAt(along: number): number {
    return this.#positions[Math.max(0, Math.min(this.length - 1, Math.round(along)))] ?? 0;
  }

  /**
   * Converts a timestamp to a position on the time axis, if any. It may be outside the visible
   * range.
   */
  alongTime(ns: number | null): number | undefined {
    if (ns === null || this.#clock === undefined) return undefined;
    return (ns / 1e3 - this.#clock.fromUs) / this.#clock.usPerUnit;
  }

  /** Converts a position on the time axis, if any, to µs. */
  timeAt(along: number): number | undefined {
    return this.#clock && this.#clock.fromUs + along * this.#clock.usPerUnit;
  }

  /** The extra zoom factor needed to separate the closest events on a time axis. */
  get crowding(): number {
    return this.#clock?.crowding ?? 1;
  }

  /** The middle of a row's lane, in px from the top of the scene. */
  across(row: number): number {
    const band = this.bandOf(row);
    return band === undefined ? 0 : band.top + HEAD + (this.laneOf(row) + 0.5) * PITCH;
  }

  /**
   * Lays out an order, giving each visible operation a point within its bar, from left to right.
   */
  thread(order: ArrayLike<number>): Thread {
    const taken = Array.from(order, (row, k) => ({ row, number: k + 1 }));
    const shown = taken.filter(({ row }) => this.has(row));
    return {
      rows: shown.map(({ row }) => row),
      numbers: shown.map(({ number }) => number),
      along: spread(shown.map(({ row }) => [this.from(row), this.to(row)])),
    };
  }

  #layOut(shown: readonly number[], keys: readonly number[], packed: boolean): Band[] {
    const byKey = new Map<number, number[]>();
    for (const row of shown) {
      const key = this.#rows.key[row] ?? 0;
      const keyRows = byKey.get(key);
      if (keyRows) keyRows.push(row);
      else byKey.set(key, [row]);
    }
    let top = 0;
    return keys.flatMap((key) => {
      const keyRows = byKey.get(key);
      if (keyRows === undefined) return [];
      const lanes = packed ? this.#packed(keyRows) : this.#ofProcesses(keyRows);
      lanes.forEach(({ rows }, index) => {
        for (const row of rows) this.#laneOf[row] = index + 1;
      });
      const band = { key, lanes, top, height: HEAD + lanes.length * PITCH };
      top += band.height;
      return [band];
    });
  }

  /** A lane for each process, in the order of their first calls. */
  #ofProcesses(keyRows: readonly number[]): Lane[] {
    const lanes = new Map<number, number[]>();
    for (const row of keyRows) {
      const process = this.#rows.process[row] ?? 0;
      const lane = lanes.get(process);
      if (lane) lane.push(row);
      else lanes.set(process, [row]);
    }
    const inOrder = [...lanes].toSorted(([a], [b]) => a - b);
    return inOrder.map(([process, rows]) => ({ process, rows }));
  }

  /** Puts each operation in the first lane that is free when it is called. */
  #packed(keyRows: readonly number[]): Lane[] {
    const lanes: number[][] = [];
    const ends: number[] = [];
    for (const row of keyRows) {
      const call = this.#rows.call[row] ?? 0;
      const free = ends.findIndex((end) => end < call);
      const index = free < 0 ? lanes.length : free;
      (lanes[index] ??= []).push(row);
      ends[index] = this.#rows.end[row] ?? NEVER;
    }
    return lanes.map((rows) => ({ process: undefined, rows }));
  }
}

/** The rows that the view options select, in call order. */
function chosen(rows: Rows, { key, only }: Choice): number[] {
  const shown: number[] = [];
  for (let row = 0; row < rows.length; row++) {
    if (key !== undefined && rows.key[row] !== key) continue;
    if (only !== undefined && !only.has(row)) continue;
    shown.push(row);
  }
  return shown;
}

/** The keys in display order: violated first, then undecided, then the rest. */
export function keysInOrder(picture: Picture): number[] {
  const RANKS = { violated: 0, undecided: 1, holds: 2 };
  const rank = (key: number): number => RANKS[picture.keys[key]?.verdict ?? "holds"];
  return picture.keys.map((_, key) => key).toSorted((a, b) => rank(a) - rank(b) || a - b);
}

function positionsOf(rows: Rows, shown: readonly number[]): Uint32Array {
  const positions = new Uint32Array(shown.length * 2);
  let count = 0;
  for (const row of shown) {
    positions[count++] = rows.call[row] ?? 0;
    const end = rows.end[row] ?? NEVER;
    if (end !== NEVER) positions[count++] = end;
  }
  return positions.subarray(0, count).toSorted();
}

/** A time axis. */
interface Clock {
  readonly fromUs: number;
  /** The µs per unit of the axis. */
  readonly usPerUnit: number;
  readonly along: Float64Array;
  readonly crowding: number;
}

/** Builds a time axis, or returns undefined if the visible events lack usable timestamps. */
function clockOf(rows: Rows, shown: readonly number[], positions: Uint32Array): Clock | undefined {
  const times = new Float64Array(positions.length);
  for (const row of shown) {
    times[lowerBound(positions, rows.call[row] ?? 0)] = rows.time[row] ?? NaN;
    const end = rows.end[row] ?? NEVER;
    if (end !== NEVER) times[lowerBound(positions, end)] = rows.endTime[row] ?? NaN;
  }
  const [fromUs, toUs] = [times[0] ?? NaN, times.at(-1) ?? NaN];
  if (!times.every((time) => time >= fromUs) || !(toUs > fromUs)) return undefined;
  const usPerUnit = (toUs - fromUs) / Math.max(1, positions.length - 1);
  let closest = usPerUnit;
  for (let k = 1; k < times.length; k++) {
    // Keep events in file order, even if their timestamps go backwards.
    times[k] = Math.max(times[k] ?? 0, times[k - 1] ?? 0);
    const gap = (times[k] ?? 0) - (times[k - 1] ?? 0);
    if (gap > 0) closest = Math.min(closest, gap);
  }
  const along = times.map((time) => (time - fromUs) / usPerUnit);
  return { fromUs, usPerUnit, along, crowding: usPerUnit / closest };
}

/** Whether a file says when each operation was called and returned. */
export function hasTimes(rows: Rows): boolean {
  return (
    rows.length > 0 &&
    rows.time.every((time) => !Number.isNaN(time)) &&
    rows.endTime.every((time, row) => rows.end[row] === NEVER || !Number.isNaN(time))
  );
}

/** The rows of the shrunk counterexample, including the first unexplained operation. */
export function onlyBad(bad: Bad): ReadonlySet<number> {
  return new Set([...bad.shrunk, bad.operation]);
}

/** Whether a key, or the whole history, has too many processes to give each its own lane. */
export function crowded(rows: Rows, key: number | undefined): boolean {
  const processes = new Set<number>();
  for (let row = 0; row < rows.length && processes.size <= MANY_PROCESSES; row++)
    if (key === undefined || rows.key[row] === key) processes.add(rows.process[row] ?? 0);
  return processes.size > MANY_PROCESSES;
}

/** How many numbers in a sorted array are smaller than `value`. */
function lowerBound(sorted: Uint32Array, value: number): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] ?? 0) < value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Picks a point in each interval, in non-decreasing order. Points go as early as possible, and
 * those that would coincide are spread out as far as their intervals allow.
 */
export function spread(stretches: readonly (readonly [number, number])[]): Float64Array {
  const count = stretches.length;
  const latest = new Float64Array(count);
  let bound = Infinity;
  for (let k = count - 1; k >= 0; k--) {
    bound = Math.min(bound, stretches[k]?.[1] ?? Infinity);
    latest[k] = bound;
  }
  const along = new Float64Array(count);
  let earliest = -Infinity;
  for (let k = 0; k < count; k++) {
    earliest = Math.max(earliest, stretches[k]?.[0] ?? 0);
    along[k] = earliest;
  }
  for (let begin = 0; begin < count;) {
    const from = along[begin] ?? 0;
    let end = begin + 1;
    while (end < count && along[end] === from) end++;
    const to = Math.min(latest[begin] ?? from, end < count ? (along[end] ?? from) : Infinity);
    const room = Number.isFinite(to) ? to - from : 1;
    for (let k = begin; k < end; k++)
      along[k] = from + (room * (k - begin + 1)) / (end - begin + 1);
    begin = end;
  }
  return along;
}

/** How a bar is drawn. */
export type Role = "plain" | "past" | "refused" | "culprit" | "failed" | "later";

/** Returns each row's role. For a key with a violation, it depends on the order on display. */
export function roles(rows: Rows, picture: Picture, order: number): (row: number) => Role {
  const { bad } = picture;
  const shown = bad?.orders[order];
  const past = new Set(shown?.operations.slice(0, bad?.agreed ?? 0));
  const refused = new Set(shown?.refused.map((refusal) => refusal.operation));
  const culprit = bad?.operation ?? -1;
  const blocked = rows.end[culprit] ?? NEVER;
  return (row) => {
    if (row === culprit) return "culprit";
    if (rows.fate[row] === Fate.Failed) return "failed";
    if (bad === null || rows.key[row] !== bad.key) return "plain";
    if (refused.has(row)) return "refused";
    if (past.has(row)) return "past";
    return (rows.call[row] ?? 0) > blocked ? "later" : "plain";
  };
}

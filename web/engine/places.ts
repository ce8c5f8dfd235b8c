// The positions of nodes that the user has dragged. They affect the picture and share links, but
// never the scenario or the run. Coordinates are in thousandths of the drawing's width and height,
// so they do not depend on its size.

import type { Point } from "../shared/geometry.js";
import type { Engine } from "./interface.js";

/** The position of each moved node, by name. */
export type Moved = ReadonlyMap<string, Point>;

const SCALE = 1000;
/** An upper bound on the number of nodes on a stage. */
const MAX_NODES = 1100;
const FIELD = /^([a-z]\d{1,5})-(\d{1,4})-(\d{1,4})$/;

/** Encodes positions as a field of a link, such as "n3-520-310.c1-80-900". */
export function packPlaces(moved: Moved): string {
  return [...moved].map(([name, { x, y }]) => `${name}-${x}-${y}`).join(".");
}

/** Decodes positions from a field of a link, skipping malformed entries. */
export function unpackPlaces(field: string): Moved {
  const moved = new Map<string, Point>();
  for (const part of field.split(".", MAX_NODES)) {
    const [, name = "", x = "", y = ""] = FIELD.exec(part) ?? [];
    if (name === "" || Number(x) > SCALE || Number(y) > SCALE) continue;
    moved.set(name, { x: Number(x), y: Number(y) });
  }
  return moved;
}

function toThousandths(part: number, whole: number): number {
  return Math.round(Math.min(SCALE, Math.max(0, (part / whole) * SCALE)));
}

/** Converts a point to thousandths of the drawing's size, clamped to the drawing. */
export function shareOf(point: Point, size: { width: number; height: number }): Point {
  return { x: toThousandths(point.x, size.width), y: toThousandths(point.y, size.height) };
}

/** Passes the positions to the engine, which uses them from its next picture on. */
export function applyPlaces(engine: Pick<Engine, "place_node" | "put_back">, moved: Moved): void {
  engine.put_back();
  for (const [name, { x, y }] of moved) engine.place_node(name, x, y);
}

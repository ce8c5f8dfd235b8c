// Where a hand has put nodes: on the picture and in a link, never in the text or the run. Places
// are thousandths of the drawing's width and height, so they mean the same in every shape.

import type { Point } from "../shared/geometry.js";
import type { Engine } from "./interface.js";

/** Names of moved nodes, and where they stand. */
export type Moved = ReadonlyMap<string, Point>;

const WHOLE = 1000;
/** A stage has no more nodes than that. */
const MOST = 1100;
const FIELD = /^([a-z]\d{1,5})-(\d{1,4})-(\d{1,4})$/;

/** Moved nodes as a field of a link: "n3-520-310.c1-80-900". */
export function packPlaces(moved: Moved): string {
  return [...moved].map(([name, { x, y }]) => `${name}-${x}-${y}`).join(".");
}

/** Moved nodes out of a link's field; what is none is left out. */
export function unpackPlaces(field: string): Moved {
  const moved = new Map<string, Point>();
  for (const part of field.split(".", MOST)) {
    const [, name = "", x = "", y = ""] = FIELD.exec(part) ?? [];
    if (name === "" || Number(x) > WHOLE || Number(y) > WHOLE) continue;
    moved.set(name, { x: Number(x), y: Number(y) });
  }
  return moved;
}

function share(part: number, whole: number): number {
  return Math.round(Math.min(WHOLE, Math.max(0, (part / whole) * WHOLE)));
}

/** A point of a drawing in thousandths of it. */
export function shareOf(point: Point, size: { width: number; height: number }): Point {
  return { x: share(point.x, size.width), y: share(point.y, size.height) };
}

/** Tells an engine where nodes stand; its next picture has them there. */
export function applyPlaces(engine: Pick<Engine, "place_node" | "put_back">, moved: Moved): void {
  engine.put_back();
  for (const [name, { x, y }] of moved) engine.place_node(name, x, y);
}

// How far a hand is from what is on the stage. Pure functions, no page and no run.

import { curvePoint } from "../../shared/geometry.js";
import type { Curve, Point, Segment } from "../../shared/geometry.js";

/** Distance of two points. */
export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

/** Distance of a point from a curve, good enough for a finger (16 chords). */
export function curveDistance(curve: Curve, point: Point): number {
  let best = Infinity;
  let from = curvePoint(curve, 0);
  for (let k = 1; k <= 16; k += 1) {
    const to = curvePoint(curve, k / 16);
    best = Math.min(best, segmentDistance({ from, to }, point));
    from = to;
  }
  return best;
}

/** Distance of a point from a segment. */
export function segmentDistance(segment: Segment, point: Point): number {
  const dx = segment.to.x - segment.from.x;
  const dy = segment.to.y - segment.from.y;
  const length2 = dx * dx + dy * dy;
  const along =
    length2 === 0
      ? 0
      : ((point.x - segment.from.x) * dx + (point.y - segment.from.y) * dy) / length2;
  const u = Math.min(1, Math.max(0, along));
  return distance(point, { x: segment.from.x + u * dx, y: segment.from.y + u * dy });
}

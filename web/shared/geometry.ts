// Plane geometry of the stage: points, segments and curves. No page and no run.

/** A point in the coordinates of the ring. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A straight segment. */
export interface Segment {
  readonly from: Point;
  readonly to: Point;
}

/** A quadratic Bézier curve. */
export interface Curve {
  readonly x0: number;
  readonly y0: number;
  readonly cx: number;
  readonly cy: number;
  readonly x1: number;
  readonly y1: number;
}

/** Point of a curve at `u`. */
export function curvePoint(curve: Curve, u: number): Point {
  const v = 1 - u;
  return {
    x: v * v * curve.x0 + 2 * v * u * curve.cx + u * u * curve.x1,
    y: v * v * curve.y0 + 2 * v * u * curve.cy + u * u * curve.y1,
  };
}

/** A curve's length as the core estimates it: by way of its control point. */
export function curveLength({ x0, y0, cx, cy, x1, y1 }: Curve): number {
  return Math.hypot(cx - x0, cy - y0) + Math.hypot(x1 - cx, y1 - cy);
}

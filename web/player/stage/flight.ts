// A message on its way: where it is follows from virtual time alone.

import { curvePoint } from "../../shared/geometry.js";
import type { Curve, Point } from "../../shared/geometry.js";

// What becomes of a message; 0 arrives.
export const LOST = 1;
export const HELD = 2;
/** And more: it waits at the end of its link, behind so many less this. */
export const WAITS = 3;
const QUEUE_PX = 13;

/** A message in flight, unpacked. */
export interface Message extends Curve {
  readonly id: number;
  readonly sign: number;
  readonly epoch: number;
  readonly number: number;
  readonly sent: number;
  readonly planned: number;
  readonly until: number;
  readonly flight: number;
}

/** Whether a message is on its way at an instant. */
export function inFlight(message: Message, now: number): boolean {
  return now >= message.sent && (now < message.until || message.flight >= HELD);
}

/** Where a message is at an instant. */
export function place(message: Message, now: number): Point {
  const span = Math.max(1, message.planned - message.sent);
  const farthest = message.flight === HELD ? 0.5 : message.flight >= WAITS ? queued(message) : 1;
  return curvePoint(message, Math.min(farthest, Math.max(0, (now - message.sent) / span)));
}

/** Where a message stands that waits at the end of its link, as a share of its way. */
export function queued(message: Message): number {
  const { x0, y0, cx, cy, x1, y1 } = message;
  const length = Math.hypot(cx - x0, cy - y0) + Math.hypot(x1 - cx, y1 - cy);
  const away = QUEUE_PX * (message.flight - WAITS + 0.5);
  return Math.max(0.3, 1 - away / Math.max(1, length));
}

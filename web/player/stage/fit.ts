// Chooses the scale of a protocol's diagram. Its text is placed tightly and is never shown below the
// readable size, so a diagram can shrink only a little. What still does not fit is scrolled.

import type { Picture } from "../../engine/interface.js";
import { NEAR } from "./distance.js";
import type { Distance } from "./distance.js";

/** From this width on, the stage has the wide shape. */
export const WIDE_STAGE_PX = 700;
/** Below this scale, lines of text at the readable size would touch each other. */
const LEAST_SCALE = 0.79;

/** A size in CSS px. */
export interface Room {
  readonly width: number;
  readonly height: number;
}

/** How a diagram is shown. */
export interface Fit {
  readonly scale: number;
  readonly distance: Distance;
  /** The panels of the phone shape are beside the nodes, not below them. */
  readonly isSideBySide: boolean;
  /** The diagram's height at scale 1. */
  readonly height: number;
  readonly scrolls: boolean;
}

/** Fits a diagram into the available space. If that is too small for the distance `from`, the text
 * keeps its usual size. */
export function fitDiagram({ ring, rack }: Picture, room: Room, most: number, from: Distance): Fit {
  const isSideBySide = rack.height > 0 && room.width >= (ring.width + rack.width) * LEAST_SCALE;
  const isStacked = rack.height > 0 && !isSideBySide;
  const width = ring.width + (isSideBySide ? rack.width : 0);
  const height = isStacked ? ring.height + rack.height : Math.max(ring.height, rack.height);
  const wholeScale = Math.max(LEAST_SCALE, room.height / height);
  // Panels below the nodes scroll; only the nodes' own drawing is worth shrinking for.
  const stackedScale = Math.max(wholeScale, Math.min(1, room.height / ring.height));
  const scale = Math.min(most, room.width / width, isStacked ? stackedScale : wholeScale);
  const distance = scale >= (LEAST_SCALE * from.textPx) / NEAR.textPx ? from : NEAR;
  return { scale, distance, isSideBySide, height, scrolls: height * scale > room.height + 1 };
}

// Types and helpers shared by the code that paints a history.

import type { Palette } from "../shared/palette.js";
import type { Camera } from "./camera.js";
import type { Picture } from "./interface.js";
import type { Rows } from "./rows.js";
import { HEAD, PITCH } from "./scene.js";
import type { Band, Role, Scene, Thread } from "./scene.js";

/** How far a bar sits above the middle of its lane, in px. This leaves room for its point below. */
const LIFT = 8;

/** The opacity of operations that are irrelevant to the violation. */
export const PALE = 0.38;

/** Everything needed to paint one frame. */
export interface Drawing {
  readonly scene: Scene;
  readonly camera: Camera;
  readonly rows: Rows;
  readonly picture: Picture;
  readonly palette: Palette;
  /** The order to draw for each key. */
  readonly threads: ReadonlyMap<number, Thread>;
  readonly role: (row: number) => Role;
  /** The row under the pointer, or `NONE`. `chosen` is the selected row, or `NONE`. */
  readonly hovered: number;
  readonly chosen: number;
}

/** The canvas context that is painted on. */
export type Context = CanvasRenderingContext2D;
/** The y coordinate of the middle of a lane's bars, in px. */
export function barY(camera: Camera, band: Band, lane: number): number {
  return camera.y(band.top + HEAD + (lane + 0.5) * PITCH) - LIFT;
}

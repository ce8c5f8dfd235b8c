// From how far the drawings are read: on a screen in front of one, or on a wall in a hall.

/** What grows more than the drawing, so that it can be made out. */
export interface Distance {
  /** The smallest text, CSS px. */
  readonly textPx: number;
  /** Strokes, as often as wide. */
  readonly stroke: number;
  /** Messages, as often as large. */
  readonly sign: number;
}

/** One's own screen. */
export const NEAR: Distance = { textPx: 12, stroke: 1, sign: 1 };
/** Talk mode, at 1280x720. */
export const FAR: Distance = { textPx: 18, stroke: 1.5, sign: 1.35 };

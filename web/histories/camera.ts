// The visible region of a history's picture: zoom and pan along the axis, and scrolling across the
// lanes. This file does not touch the DOM.

/**
 * The margins in CSS px: left of the lanes for names, right of them, and below them for the axis.
 */
export const BEFORE = 56;
const AFTER = 20;
export const AXIS = 28;

/** The maximum spacing of events, and the spacing at which they are easy to read, in px. */
const WIDEST_PX = 160;
const READABLE_PX = 56;
/** The maximum extra zoom on a time axis, where events can be much closer than average. */
const CROWDED = 10_000;
/** The smallest initial spacing in px, accepted if it makes the whole history fit. */
const LEGIBLE_PX = 26;

/** Converts between scene coordinates and canvas pixels. */
export class Camera {
  /** The axis position at the left edge of the lanes. */
  from = 0;
  /** The px per unit of the axis. */
  scale = READABLE_PX;
  /** The vertical scroll offset in px. */
  scrolled = 0;
  width = 1;
  height = 1;
  #length = 1;
  #sceneHeight = 1;
  #widest = WIDEST_PX;

  /** Sets the size of the canvas. */
  resize(width: number, height: number): void {
    this.width = width;
    this.height = height;
    this.#bound();
  }

  /** Sets the size of the scene. `crowding` multiplies the maximum zoom. */
  show(length: number, height: number, crowding = 1): void {
    this.#length = Math.max(1, length);
    this.#widest = WIDEST_PX * Math.min(CROWDED, Math.max(1, crowding));
    this.#sceneHeight = height;
    this.#bound();
  }

  /** Converts an axis position to px from the left edge of the canvas. */
  x(along: number): number {
    return BEFORE + (along - this.from) * this.scale;
  }

  /** Converts a vertical scene position to px from the top of the canvas. */
  y(across: number): number {
    return across - this.scrolled;
  }

  along(x: number): number {
    return (x - BEFORE) / this.scale + this.from;
  }

  across(y: number): number {
    return y + this.scrolled;
  }

  /** The right edge of the lanes, in px. */
  get right(): number {
    return this.width - AFTER;
  }

  get bottom(): number {
    return this.height - AXIS;
  }

  pan(px: number): void {
    this.from += px / this.scale;
    this.#bound();
  }

  scroll(px: number): void {
    this.scrolled += px;
    this.#bound();
  }

  /** Zooms in (`factor` above 1) or out, keeping the point at `x` px fixed. */
  zoom(factor: number, x = (BEFORE + this.right) / 2): void {
    const pivot = this.along(x);
    this.scale *= factor;
    this.#boundScale();
    this.from = pivot - (x - BEFORE) / this.scale;
    this.#bound();
  }

  /** Zooms to fit the whole axis. */
  fit(): void {
    this.scale = this.#room / this.#length;
    this.from = 0;
    this.#bound();
  }

  /**
   * Sets the initial view: the whole history if it is legible, or else its start at a readable
   * size.
   */
  open(): void {
    const fitting = this.#room / this.#length;
    this.scale = fitting < LEGIBLE_PX ? READABLE_PX : fitting;
    this.from = 0;
    this.scrolled = 0;
    this.#bound();
  }

  /** Scrolls as little as needed to show the interval `from`..`to` and the lane at `across`. */
  reveal(from: number, to: number, across: number, margin = 60): void {
    const span = this.#room / this.scale;
    const room = Math.min(margin / this.scale, span / 4);
    if (from < this.from + room) this.from = from - room;
    else if (Math.min(to, from + span - 2 * room) > this.from + span - room)
      this.from = Math.min(to, from + span - 2 * room) - span + room;
    const least = across - 60;
    const most = across + 60 - this.bottom;
    if (this.scrolled > least) this.scrolled = least;
    else if (this.scrolled < most) this.scrolled = most;
    this.#bound();
  }

  /** Pans so that the axis position `along` is at the fraction `share` of the visible width. */
  centre(along: number, share = 0.5): void {
    this.from = along - (this.#room / this.scale) * share;
    this.#bound();
  }

  get #room(): number {
    return Math.max(1, this.right - BEFORE);
  }

  #boundScale(): void {
    const least = Math.min(this.#room / this.#length, READABLE_PX);
    this.scale = Math.max(least, Math.min(this.#widest, this.scale));
  }

  #bound(): void {
    this.#boundScale();
    const span = this.#room / this.scale;
    this.from = Math.max(0, Math.min(this.#length - span, this.from));
    this.from = Math.max(this.from, 0);
    const most = Math.max(0, this.#sceneHeight - this.bottom);
    this.scrolled = Math.max(0, Math.min(most, this.scrolled));
  }
}

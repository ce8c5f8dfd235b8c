// The stage's drawings. It keeps one <g> for each group that the core draws, and updates it from
// new markup. `live-stage.ts` adds interaction.

import type { Group, Picture, SignDrawing } from "../../engine/interface.js";
import { MovingCanvas } from "./canvas.js";
import type { Moment } from "./canvas.js";
import type { Message } from "./flight.js";
import { NEAR } from "./distance.js";
import type { Distance } from "./distance.js";
import type { Fit } from "./fit.js";
import { morphMarkup } from "./morph.js";
import { readPalette } from "../../shared/palette.js";
import type { Palette } from "../../shared/palette.js";

export const SVG = "http://www.w3.org/2000/svg";
/** Servers with a smaller radius are drawn as dots. */
const DOT_RADIUS = 5;
/** Below this scale, the legend's labels would overlap. */
const KEY_NEEDS_SCALE = 0.86;

/** The elements that a stage lives in. */
export interface StageElements {
  readonly box: HTMLElement;
  readonly ring: SVGSVGElement;
  readonly rack: SVGSVGElement;
  readonly canvas: HTMLCanvasElement;
  readonly probe: HTMLElement;
}

/** The cluster, the log table or panels, and the canvas of one player. */
export class Stage {
  /** What was drawn last. */
  picture: Picture | undefined;
  protected readonly elements: StageElements;
  /** By drawing and key. */
  protected readonly groups = new Map<string, SVGGElement>();
  protected readonly canvas: MovingCanvas;
  #late: Group[] = [];
  #palette: Palette;
  #scale = 1;
  #distance = NEAR;

  constructor(elements: StageElements, signs: readonly SignDrawing[]) {
    this.elements = elements;
    this.canvas = new MovingCanvas(elements.canvas, signs);
    this.#palette = readPalette(elements.probe);
  }

  get palette(): Palette {
    return this.#palette;
  }

  /** CSS px per unit of the drawings. */
  get scale(): number {
    return this.#scale;
  }

  /** Colours or fonts have changed. */
  readTheme(): void {
    this.#palette = readPalette(this.elements.probe);
  }

  /** Replaces the whole picture, for another run or another shape. */
  setPicture(picture: Picture): void {
    this.picture = picture;
    this.groups.clear();
    this.#late = [];
    this.elements.ring.replaceChildren();
    this.elements.rack.replaceChildren();
    this.#describeDrawings(picture);
    this.update(picture.groups);
  }

  /** Shows the same run with other places or sizes, and keeps the focus where it is. Returns
   * whether a drawing has changed its size, in which case the caller should choose a new scale. */
  movePicture(picture: Picture): boolean {
    const before = this.picture ?? picture;
    this.picture = picture;
    this.#late = [];
    const keys = new Set(picture.groups.map(keyOf));
    for (const [key, g] of this.groups) {
      if (keys.has(key)) continue;
      g.remove();
      this.groups.delete(key);
    }
    this.canvas.forget();
    this.update(picture.groups);
    this.#order(picture.groups);
    const resized = (["ring", "rack"] as const).some(
      (drawing) =>
        before[drawing].width !== picture[drawing].width ||
        before[drawing].height !== picture[drawing].height,
    );
    if (resized) this.#describeDrawings(picture);
    if (resized || hasDotNodes(before) !== hasDotNodes(picture))
      this.resize(this.#scale, this.#distance);
    return resized;
  }

  /** Moves groups that are new to their place among the others. */
  #order(groups: readonly Group[]): void {
    const last = new Map<string, SVGGElement>();
    for (const group of groups) {
      const [before, g] = [last.get(group.drawing), this.#group(group)];
      if (before && before.nextElementSibling !== g) before.after(g);
      last.set(group.drawing, g);
    }
  }

  #describeDrawings({ ring, rack, diagram }: Picture): void {
    // The role "img" would hide the panels' own labels.
    this.elements.rack.setAttribute("role", diagram ? "group" : "img");
    this.elements.ring.setAttribute("viewBox", `0 0 ${ring.width} ${ring.height}`);
    this.elements.rack.setAttribute("viewBox", `0 0 ${rack.width} ${rack.height}`);
  }

  /** Arranges the drawings of a diagram as `fit` says; without one, as the ring and log table. */
  arrange(fit: Fit | undefined): void {
    const { classList } = this.elements.box;
    classList.toggle("wide", fit !== undefined && this.picture?.rack.width === 0);
    classList.toggle("side-by-side", fit?.isSideBySide ?? false);
    classList.toggle("scrolls", fit?.scrolls ?? false);
  }

  /** Sets the CSS px per unit, and the viewing distance. */
  resize(scale: number, from: Distance): void {
    this.#scale = scale;
    this.#distance = from;
    const picture = this.picture;
    if (picture === undefined) return;
    for (const [svg, size] of [
      [this.elements.ring, picture.ring],
      [this.elements.rack, picture.rack],
    ] as const) {
      svg.style.width = `${size.width * scale}px`;
      svg.style.height = `${size.height * scale}px`;
    }
    const canvas = this.elements.canvas;
    canvas.style.width = `${picture.ring.width * scale}px`;
    canvas.style.height = `${picture.ring.height * scale}px`;
    this.elements.box.style.setProperty("--hb-scale", String(scale));
    this.elements.box.classList.toggle("small", !picture.diagram && scale < KEY_NEEDS_SCALE);
    for (const g of this.groups.values()) this.#keepReadable(g);
    this.canvas.resize(picture.ring.width, picture.ring.height, scale, hasDotNodes(picture), from);
  }

  /** Applies changed groups. With `mayWait`, a crowded stage defers them until `catchUp`. */
  update(groups: readonly Group[], mayWait = false): void {
    this.#late.push(...groups);
    if (!mayWait || !this.canvas.crowded) this.catchUp();
  }

  /** Draws the deferred groups. Returns false if there were none. */
  catchUp(): boolean {
    const groups = this.#late;
    this.#late = [];
    for (const group of groups) {
      const g = this.#group(group);
      morphMarkup(g.querySelector<SVGGElement>(":scope > .body") ?? g, group.svg);
      this.#keepReadable(g);
      if (group.label !== "") g.setAttribute("aria-label", group.label);
    }
    return groups.length > 0;
  }

  /** Where the drawing shrinks, its words shrink no further than can be read. A diagram has no room
   * to spare, so there they keep their height but get narrower. */
  #keepReadable(g: SVGGElement): void {
    const least = this.#distance.textPx / this.#scale;
    for (const text of g.querySelectorAll<SVGTextContentElement>("text, tspan[font-size]")) {
      const size = Number(text.getAttribute("font-size") ?? NEAR.textPx);
      text.style.fontSize = size < least ? `${least}px` : "";
      const isCondensed = size < least && this.picture?.diagram !== undefined;
      text.style.scale = isCondensed ? `${size / least} 1` : "";
      text.style.transformOrigin = isCondensed ? `${text.getAttribute("x") ?? 0}px 0` : "";
    }
  }

  take(frame: Float64Array): void {
    this.canvas.take(frame);
  }

  forget(): void {
    this.canvas.forget();
  }

  draw(moment: Moment): void {
    this.canvas.draw(this.#palette, moment);
  }

  /** Whether there are so many messages or timers that painting takes much of a frame. */
  get crowded(): boolean {
    return this.canvas.crowded;
  }

  messagesInFlight(now: number): Message[] {
    return this.canvas.inFlight(now);
  }

  /** Gives a node's group its role. The interactive stage makes it a button. */
  protected makeNode(g: SVGGElement, _name: string): void {
    g.setAttribute("role", "img");
  }

  #group(group: Group): SVGGElement {
    const key = keyOf(group);
    const there = this.groups.get(key);
    if (there) return there;
    const g = document.createElementNS(SVG, "g");
    g.dataset["key"] = group.key;
    const node = /^node:(.+)$/.exec(group.key)?.[1];
    if (node !== undefined && group.drawing === "ring") this.makeNode(g, node);
    if (group.key.startsWith("panel:")) g.setAttribute("role", "img");
    this.groups.set(key, g);
    this.elements[group.drawing].append(g);
    return g;
  }
}

/** The labels that may be announced. Those of logs and panels change too often. */
export function nodeLabels(groups: readonly Group[]): string[] {
  return groups.filter(({ key }) => key.startsWith("node:")).map(({ label }) => label);
}

function keyOf({ drawing, key }: Group): string {
  return `${drawing} ${key}`;
}

/** Whether the servers are drawn as dots. */
function hasDotNodes(picture: Picture): boolean {
  return picture.nodes.some(({ server, r }) => server && r < DOT_RADIUS);
}

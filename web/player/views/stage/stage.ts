// The stage's drawings. It keeps one <g> for each group that the core draws, and updates it from
// new markup. `live-stage.ts` adds interaction.

import type { Group, Picture, SignDrawing } from "../../../engine/interface.js";
import { buttonName, drawnTexts } from "./button-name.js";
import { MovingCanvas } from "./canvas.js";
import type { Moment } from "./canvas.js";
import type { Message } from "./flight.js";
import { NEAR } from "./distance.js";
import type { Distance } from "./distance.js";
import { morphMarkup } from "./morph.js";
import { readPalette } from "../../../shared/palette.js";
import type { Palette } from "../../../shared/palette.js";
import { fitHostFont } from "./host-font.js";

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
  /** The label that the engine last gave each group. */
  protected readonly labels = new WeakMap<SVGGElement, string>();
  /** The markup that each group was last given. */
  readonly #markup = new WeakMap<SVGGElement, string>();
  #late: Group[] = [];
  #palette: Palette;
  #scale = 1;
  #distance = NEAR;
  /** Everything that the sizes of the elements were last set from. */
  #sizes = "";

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
    void fitHostFont(this.elements.box);
  }

  /** Replaces the whole picture, for another run. `resize` must follow. */
  setPicture(picture: Picture): void {
    this.picture = picture;
    this.groups.clear();
    this.#late = [];
    this.#sizes = "";
    this.elements.ring.replaceChildren();
    this.elements.rack.replaceChildren();
    this.#setRackRole(picture);
    this.update(picture.groups);
  }

  /** Shows the same run in another layout, and keeps the focus where it is. `resize` must follow. */
  movePicture(picture: Picture): void {
    this.picture = picture;
    this.#late = [];
    this.#setRackRole(picture);
    const keys = new Set(picture.groups.map(keyOf));
    for (const [key, g] of this.groups) {
      if (keys.has(key)) continue;
      g.remove();
      this.groups.delete(key);
    }
    this.canvas.forget();
    this.#order(picture.groups);
    this.update(picture.groups);
  }

  /** The role "img" would hide the labels of panels and steps. */
  #setRackRole({ diagram, groups }: Picture): void {
    const hasPanels = diagram !== undefined || groups.some(({ key }) => key.startsWith("panel:"));
    this.elements.rack.setAttribute("role", hasPanels ? "group" : "img");
  }

  /** Puts the groups' elements in the order of the picture. */
  #order(groups: readonly Group[]): void {
    const last = new Map<string, SVGGElement>();
    for (const group of groups) {
      const [parent, g] = [this.elements[group.drawing], this.#group(group)];
      const before = last.get(group.drawing);
      const next = before ? before.nextElementSibling : parent.firstElementChild;
      if (next !== g) moveElement(parent, g, next);
      last.set(group.drawing, g);
    }
  }

  /** Puts the parts that are sliding at their destinations at once. */
  finishMoves(): void {
    for (const move of this.elements.ring.getAnimations({ subtree: true })) move.finish();
  }

  /** Sets the CSS px per unit, and the viewing distance. */
  resize(scale: number, from: Distance): void {
    const picture = this.picture;
    if (picture === undefined) return;
    const { ring, rack, diagram } = picture;
    const hasDots = hasDotNodes(picture);
    const sizes = JSON.stringify([ring, rack, scale, from, hasDots]);
    if (sizes === this.#sizes) return;
    this.#sizes = sizes;
    this.#scale = scale;
    this.#distance = from;
    const { box, canvas } = this.elements;
    for (const [element, { width, height }] of [
      [this.elements.ring, ring],
      [this.elements.rack, rack],
      [canvas, ring],
    ] as const) {
      if (element !== canvas) element.setAttribute("viewBox", `0 0 ${width} ${height}`);
      element.style.width = `${width * scale}px`;
      element.style.height = `${height * scale}px`;
    }
    box.style.setProperty("--hb-scale", String(scale));
    box.classList.toggle("small", !diagram && scale < KEY_NEEDS_SCALE);
    box.classList.toggle("one-drawing", rack.width === 0 || rack.height === 0);
    for (const g of this.groups.values()) this.#keepReadable(g);
    this.canvas.resize(ring.width, ring.height, scale, hasDots, from);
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
      if (this.#markup.get(g) !== group.svg) {
        this.#markup.set(g, group.svg);
        morphMarkup(g.querySelector<SVGGElement>(":scope > .body") ?? g, group.svg);
        this.#keepReadable(g);
      }
      if (group.label !== "") this.#name(g, group.label);
    }
    return groups.length > 0;
  }

  #name(g: SVGGElement, label: string): void {
    this.labels.set(g, label);
    const name = g.getAttribute("role") === "button" ? buttonName(label, drawnTexts(g)) : label;
    if (name !== g.getAttribute("aria-label")) g.setAttribute("aria-label", name);
  }

  /** When the ring and log table shrinks, its text stays large enough to read. */
  #keepReadable(g: SVGGElement): void {
    if (this.picture?.diagram) return;
    const least = this.#distance.textPx / this.#scale;
    for (const text of g.querySelectorAll<SVGTextContentElement>("text, tspan[font-size]")) {
      const size = Number(text.getAttribute("font-size") ?? NEAR.textPx);
      text.style.fontSize = size < least ? `${least}px` : "";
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
    if (group.key.startsWith("step:")) {
      g.setAttribute("role", "button");
      g.setAttribute("tabindex", "0");
    }
    // The figure's description covers its parts, whose texts would be read as loose words.
    if (/^(?:part|replicas):/.test(group.key)) g.setAttribute("aria-hidden", "true");
    this.groups.set(key, g);
    this.elements[group.drawing].append(g);
    return g;
  }
}

/** The labels that may be announced. Those of logs and panels change too often. */
export function nodeLabels(groups: readonly Group[]): string[] {
  return groups.filter(({ key }) => key.startsWith("node:")).map(({ label }) => label);
}

/** Moves an element among its siblings. Unlike `insertBefore`, `moveBefore` keeps the focus and lets
 * a part slide from its old position, but not every browser has it. */
function moveElement(parent: SVGSVGElement, g: SVGGElement, next: Element | null): void {
  if ("moveBefore" in parent && typeof parent.moveBefore === "function" && parent.isConnected) {
    parent.moveBefore(g, next);
    return;
  }
  const hadFocus = g.matches(":focus");
  parent.insertBefore(g, next);
  if (hadFocus) g.focus({ preventScroll: true });
}

function keyOf({ drawing, key }: Group): string {
  return `${drawing} ${key}`;
}

/** Whether the servers are drawn as dots. */
function hasDotNodes(picture: Picture): boolean {
  return picture.nodes.some(({ server, r }) => server && r < DOT_RADIUS);
}

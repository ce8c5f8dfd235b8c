// The interactive stage: its nodes are buttons, and it finds what is under the pointer.

import type { Picture } from "../../../engine/interface.js";
import type { Message } from "./flight.js";
import { curvePoint } from "../../../shared/geometry.js";
import { areaDistance, distance } from "./proximity.js";
import type { Point, Segment } from "../../../shared/geometry.js";
import { isServiceMap } from "./fit.js";
import { areaOf, outlineOf } from "./outline.js";
import { Stage, SVG } from "./stage.js";
import { linkAt } from "./wires.js";

const MESSAGE_REACH = 20;
/** Over a box, a message must be hit more exactly, so that the box stays easy to click. */
const MESSAGE_REACH_IN_BOX = 12;
/** The reach of a label, which is a large target already. */
const LABEL_REACH = 3;
const GRIP_REACH = 22;
const SMALLEST_TARGET = 24;

/** What is under a point. */
export type Hit =
  | { kind: "node"; name: string; isBox: boolean }
  | { kind: "message"; message: Message }
  | { kind: "link"; a: string; b: string }
  | { kind: "wall-end"; end: Point; other: Point }
  | { kind: "wall" }
  | { kind: "panel" }
  | { kind: "trace" }
  | { kind: "empty" };

export class LiveStage extends Stage {
  #current = "";

  override setPicture(picture: Picture): void {
    this.#keepTabStop(picture);
    super.setPicture(picture);
  }

  /** Also moves each node's click target and focus ring. */
  override movePicture(picture: Picture): void {
    const hadFocus = this.#node(this.#current)?.matches(":focus");
    this.#keepTabStop(picture);
    super.movePicture(picture);
    for (const place of picture.nodes) {
      const g = this.#node(place.name);
      if (g) placeMarks(g, picture, place);
    }
    if (hadFocus) this.#node(this.#current)?.focus({ preventScroll: true });
  }

  /** Passes the tab stop on if its node is no longer drawn. */
  #keepTabStop({ nodes }: Picture): void {
    if (!nodes.some(({ name }) => name === this.#current)) this.#setCurrent(nodes[0]?.name ?? "");
  }

  #node(name: string): SVGGElement | undefined {
    return this.groups.get(`ring node:${name}`);
  }

  /** From the page's coordinates to the ring's. */
  toRing(event: { clientX: number; clientY: number }): Point {
    const box = this.elements.ring.getBoundingClientRect();
    return {
      x: (event.clientX - box.left) / this.scale,
      y: (event.clientY - box.top) / this.scale,
    };
  }

  /** From the ring's coordinates to the page's. */
  toPage(point: Point): Point {
    const box = this.elements.ring.getBoundingClientRect();
    return { x: box.left + point.x * this.scale, y: box.top + point.y * this.scale };
  }

  /** A node's label, such as "n3, leader of term 1, running". */
  label(name: string): string {
    const g = this.#node(name);
    return (g && this.labels.get(g)) ?? name;
  }

  /** Where a message's dot is, in the page's coordinates. */
  dotOf(message: Message, now: number): Point {
    return this.toPage(this.canvas.placeOf(message, now));
  }

  /** The middle of a link, in the page's coordinates. */
  middleOf(a: string, b: string): Point | undefined {
    const link = this.picture?.links.find((known) => known.a === a && known.b === b);
    return link && this.toPage(curvePoint(link, 0.5));
  }

  /** What is under a point of the ring; `target` is the element that the browser found there. */
  hit(point: Point, now: number, target: EventTarget | null): Hit {
    const picture = this.picture;
    if (picture === undefined) return { kind: "empty" };
    const named = target instanceof Element ? hitOnMap(target) : undefined;
    if (named) return named;
    const smallest = SMALLEST_TARGET / 2 / this.scale;
    const boxes = picture.diagram?.boxes ?? [];
    const node = picture.nodes.find(
      ({ name, x, y, r }) =>
        distance(point, { x, y }) <= Math.max(r, smallest) &&
        !boxes.some((box) => box.name === name),
    );
    if (node) return { kind: "node", name: node.name, isBox: false };
    const wall = this.wall;
    for (const [end, other] of wall
      ? [[wall.from, wall.to] as const, [wall.to, wall.from] as const]
      : []) {
      if (distance(end, point) <= GRIP_REACH) return { kind: "wall-end", end, other };
    }
    // Messages and partitions are drawn over boxes, and a box may be inside another.
    const [box] = boxes
      .filter(({ area }) => areaDistance(area, point) === 0)
      .toSorted((a, b) => a.area[2] - a.area[0] - (b.area[2] - b.area[0]));
    const message = this.#nearest(point, now, box ? MESSAGE_REACH_IN_BOX : MESSAGE_REACH);
    if (message) return { kind: "message", message };
    if (target instanceof Element && target.closest("[data-key=walls]")) return { kind: "wall" };
    if (box) return { kind: "node", name: box.name, isBox: true };
    if (this.#isOnPanel(picture, point)) return { kind: "panel" };
    const link = linkAt(this.elements.ring, picture, point);
    return link ? { kind: "link", a: link.a, b: link.b } : { kind: "empty" };
  }

  /** The ends of the partition's line, if one straight line separates the nodes. */
  get wall(): Segment | undefined {
    const [from, to] = this.elements.ring.querySelectorAll<SVGCircleElement>(
      "[data-key=walls] .hb-grip",
    );
    return from && to && { from: centreOf(from), to: centreOf(to) };
  }

  /** Moves the one tab stop of the ring to a node and focuses it. */
  focusNode(name: string): void {
    this.#setCurrent(name);
    const g = this.#node(name);
    g?.focus({ preventScroll: true });
    if (this.elements.box.classList.contains("scrolls") && g?.matches(":focus-visible"))
      g.scrollIntoView({ block: "nearest", inline: "nearest" });
  }

  /** The node that has the ring's tab stop. */
  get current(): string {
    return this.#current;
  }

  /** Whether the user can move nodes. At the starts of lanes and in a service map they are fixed. */
  get hasMovableNodes(): boolean {
    return !this.picture?.diagram?.is_space_time && !isServiceMap(this.picture);
  }

  /** Names of nodes, in order. */
  get names(): string[] {
    return this.picture?.nodes.map((node) => node.name) ?? [];
  }

  /** Highlights one node, or none for an empty name. */
  highlight(name: string): void {
    for (const [key, g] of this.groups) {
      g.classList.toggle("pointed", key === `ring node:${name}`);
    }
  }

  #nearest(point: Point, now: number, reach: number): Message | undefined {
    let best: Message | undefined;
    let bestDistance = reach;
    for (const message of this.messagesInFlight(now)) {
      const isOnLabel = message.label && areaDistance(message.label, point) <= LABEL_REACH;
      // Messages on the same arrow may share its label, which then stands for the first to arrive.
      if (isOnLabel) return message;
      const away = distance(this.canvas.placeOf(message, now), point);
      if (away > bestDistance) continue;
      best = message;
      bestDistance = away;
    }
    return best;
  }

  #isOnPanel({ diagram }: Picture, point: Point): boolean {
    if (diagram === undefined) return false;
    const [, , right, bottom] = diagram.area;
    if (diagram.is_space_time || point.x > right || point.y > bottom) return true;
    // A figure has its panels anywhere.
    return [...this.groups].some(
      ([key, g]) => /^ring panel:\d/.test(key) && areaDistance(areaOf(g), point) === 0,
    );
  }

  /** A node is a button with a target big enough and a focus ring of its own shape. */
  protected override makeNode(g: SVGGElement, name: string): void {
    const { picture } = this;
    const place = picture?.nodes.find((node) => node.name === name);
    g.classList.add("node");
    g.dataset["node"] = name;
    g.setAttribute("role", "button");
    g.setAttribute("aria-haspopup", "menu");
    g.setAttribute("tabindex", name === this.#current ? "0" : "-1");
    if (picture && place) {
      g.append(mark("target"), mark("focus"));
      placeMarks(g, picture, place);
    }
    const body = document.createElementNS(SVG, "g");
    body.classList.add("body");
    g.append(body);
    g.addEventListener("focus", () => this.#setCurrent(name));
  }

  #setCurrent(name: string): void {
    this.#node(this.#current)?.setAttribute("tabindex", "-1");
    this.#node(name)?.setAttribute("tabindex", "0");
    this.#current = name;
  }
}

/** The elements of a service map say what they are. A whole part counts as a node. */
function hitOnMap(target: Element): Hit | undefined {
  if (target.matches(".hb-offer")) return { kind: "trace" };
  const { instance, part, call } = target.closest<SVGElement>(".hb-target")?.dataset ?? {};
  const name = instance ?? part;
  if (name !== undefined) return { kind: "node", name, isBox: true };
  const [a, b] = call?.split("->") ?? [];
  return a && b ? { kind: "link", a, b } : undefined;
}

function centreOf(drawn: SVGCircleElement): Point {
  return { x: Number(drawn.getAttribute("cx")), y: Number(drawn.getAttribute("cy")) };
}

function mark(name: string): SVGRectElement {
  const made = document.createElementNS(SVG, "rect");
  made.classList.add(name);
  return made;
}

/** Puts the target and the focus ring of a node's group around the node. */
function placeMarks(g: SVGGElement, picture: Picture, place: Picture["nodes"][number]): void {
  const large = { ...place, r: Math.max(place.r, SMALLEST_TARGET / 2) };
  for (const rect of g.querySelectorAll(":scope > rect")) {
    const outline = outlineOf(picture, large, rect.classList.contains("focus"));
    for (const [name, value] of Object.entries(outline)) {
      if (rect.getAttribute(name) !== String(value)) rect.setAttribute(name, String(value));
    }
  }
}

// The interactive stage: its nodes are buttons, and it finds what is under the pointer.

import type { Picture } from "../../engine/interface.js";
import type { Message } from "./flight.js";
import { curvePoint } from "../../shared/geometry.js";
import { curveDistance, distance } from "../input/proximity.js";
import type { Point, Segment } from "../../shared/geometry.js";
import { Stage, SVG } from "./stage.js";

const MESSAGE_REACH = 20;
const LINK_REACH = 12;
const GRIP_REACH = 22;
const SMALLEST_TARGET = 24;

/** What is under a point. */
export type Hit =
  | { kind: "node"; name: string }
  | { kind: "message"; message: Message }
  | { kind: "link"; a: string; b: string }
  | { kind: "wall-end"; end: Point; other: Point }
  | { kind: "wall" }
  | { kind: "panel" }
  | { kind: "empty" };

export class LiveStage extends Stage {
  #current = "";

  /** Replaces the whole picture, for another run or another shape. */
  override setPicture(picture: Picture): void {
    const { nodes } = picture;
    if (!nodes.some(({ name }) => name === this.#current)) this.#current = nodes[0]?.name ?? "";
    super.setPicture(picture);
  }

  /** Also moves each node's click target and focus ring. */
  override movePicture(picture: Picture): boolean {
    const resized = super.movePicture(picture);
    for (const place of picture.nodes) {
      const g = this.groups.get(`ring node:${place.name}`);
      if (g) placeMarks(g, place);
    }
    return resized;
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

  /** A node's accessible name, such as "n3, leader of term 1, running". */
  label(name: string): string {
    return this.groups.get(`ring node:${name}`)?.getAttribute("aria-label") ?? name;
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
    const smallest = SMALLEST_TARGET / 2 / this.scale;
    const node = picture.nodes.find(
      ({ x, y, r }) => Math.hypot(point.x - x, point.y - y) <= Math.max(r, smallest),
    );
    if (node) return { kind: "node", name: node.name };
    const wall = this.wall;
    for (const [end, other] of wall
      ? [[wall.from, wall.to] as const, [wall.to, wall.from] as const]
      : []) {
      if (distance(end, point) <= GRIP_REACH) return { kind: "wall-end", end, other };
    }
    const message = this.#nearest(point, now);
    if (message) return { kind: "message", message };
    if (target instanceof Element && target.closest("[data-key=walls]")) return { kind: "wall" };
    if (isOnPanel(picture, point)) return { kind: "panel" };
    let nearest: Hit = { kind: "empty" };
    let best = LINK_REACH;
    for (const link of picture.links) {
      const away = curveDistance(link, point);
      if (away >= best) continue;
      best = away;
      nearest = { kind: "link", a: link.a, b: link.b };
    }
    return nearest;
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
    this.groups.get(`ring node:${name}`)?.focus({ preventScroll: true });
  }

  /** The node that has the ring's tab stop. */
  get current(): string {
    return this.#current;
  }

  /** Whether the user can move nodes. At the starts of lanes they are fixed. */
  get hasMovableNodes(): boolean {
    return !this.picture?.diagram?.is_space_time;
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

  #nearest(point: Point, now: number): Message | undefined {
    let best: Message | undefined;
    let bestDistance = MESSAGE_REACH;
    for (const message of this.messagesInFlight(now)) {
      const away = distance(this.canvas.placeOf(message, now), point);
      if (away > bestDistance) continue;
      best = message;
      bestDistance = away;
    }
    return best;
  }

  /** A node is a button with a target big enough and a focus ring of its own shape. */
  protected override makeNode(g: SVGGElement, name: string): void {
    const place = this.picture?.nodes.find((node) => node.name === name);
    g.classList.add("node");
    g.dataset["node"] = name;
    g.setAttribute("role", "button");
    g.setAttribute("aria-haspopup", "menu");
    g.setAttribute("tabindex", name === this.#current ? "0" : "-1");
    if (place !== undefined) {
      g.append(circle("target"), circle("focus"));
      placeMarks(g, place);
    }
    const body = document.createElementNS(SVG, "g");
    body.classList.add("body");
    g.append(body);
    g.addEventListener("focus", () => this.#setCurrent(name));
  }

  #setCurrent(name: string): void {
    this.groups.get(`ring node:${this.#current}`)?.setAttribute("tabindex", "-1");
    this.groups.get(`ring node:${name}`)?.setAttribute("tabindex", "0");
    this.#current = name;
  }
}

function isOnPanel({ diagram }: Picture, { x, y }: Point): boolean {
  if (diagram === undefined) return false;
  const [, , right, bottom] = diagram.area;
  return diagram.is_space_time || x > right || y > bottom;
}

function centreOf(drawn: SVGCircleElement): Point {
  return { x: Number(drawn.getAttribute("cx")), y: Number(drawn.getAttribute("cy")) };
}

function circle(name: string): SVGCircleElement {
  const made = document.createElementNS(SVG, "circle");
  made.classList.add(name);
  return made;
}

/** Puts the target and the focus ring of a node's group around the node. */
function placeMarks(g: SVGGElement, { x, y, r }: Picture["nodes"][number]): void {
  const target = Math.max(r, SMALLEST_TARGET / 2);
  for (const mark of g.querySelectorAll(":scope > circle")) {
    mark.setAttribute("cx", String(x));
    mark.setAttribute("cy", String(y));
    mark.setAttribute("r", String(mark.classList.contains("focus") ? target + 15 : target));
  }
}

// Drawing a partition: a straight line dragged across the ring, and the list of nodes that
// does the same by keyboard, by screen reader and on a phone. Writes nothing by itself.

import * as texts from "#texts";
import type { Picture } from "../../engine/interface.js";
import { across, divide } from "./cut-line.js";
import { distance } from "./proximity.js";
import type { Point, Segment } from "../../shared/geometry.js";
import type { LiveStage } from "../stage/live-stage.js";

const SVG = "http://www.w3.org/2000/svg";
/** A drag shorter than this is a press. */
export const SHORTEST_DRAG_PX = 24;
const WALL_PX = 12;
const HATCH_GAP_PX = 7;
/** 12 px across the wall at 35° are 17 px along it. */
const HATCH_RUN_PX = 17;

/** The text of a partition into these groups. */
export function partitionAction(smaller: readonly string[], larger: readonly string[]): string {
  return `partition ${smaller.join(" ")} | ${larger.join(" ")}`;
}

/** What a line would do. */
export interface Cut {
  readonly line: Segment;
  readonly smaller: readonly string[];
  readonly larger: readonly string[];
  /** Empty when all nodes stand on one side. */
  readonly action: string;
}

/** The cut that a drag from one point to another means. */
export function cutBetween(picture: Picture, from: Point, to: Point): Cut {
  const { width, height } = nodesRoom(picture);
  const line = across({ from, to }, width, height);
  const [smaller, larger] = sidesOf(picture, line);
  const action = smaller.length === 0 ? "" : partitionAction(smaller, larger);
  return { line, smaller, larger, action };
}

/** The size of the ring without the panels that a diagram has beside and below the nodes. */
function nodesRoom({ ring, diagram }: Picture): Picture["ring"] {
  return diagram ? { width: diagram.area[2], height: diagram.area[3] } : ring;
}

/** The servers and clients on each side of a line. The side with fewer servers comes first. */
export function sidesOf(picture: Picture, line: Segment): [string[], string[]] {
  const [few, many] = divide(line, picture.nodes);
  return countServers(picture, few) <= countServers(picture, many) ? [few, many] : [many, few];
}

/** The nodes on the smaller side of the partition that the stage shows; empty if there is none. */
export function partitionedNodes(stage: LiveStage | undefined): readonly string[] {
  const { picture, wall } = stage ?? {};
  return picture && wall ? sidesOf(picture, wall)[0] : [];
}

function countServers(picture: Picture, names: readonly string[]): number {
  const named = new Set(names);
  return picture.nodes.filter(({ name, server }) => server && named.has(name)).length;
}

/** Whether a drag is long enough to mean a line. */
export function isDrag(from: Point, to: Point): boolean {
  return distance(from, to) >= SHORTEST_DRAG_PX;
}

/** Draws a cut that is being made into the ring, over everything. */
export function drawCut(ring: SVGSVGElement, picture: Picture, cut: Cut): void {
  clearCut(ring);
  const layer = document.createElementNS(SVG, "g");
  layer.classList.add("cut-tool");
  const { from, to } = cut.line;
  layer.append(partitionShape(from, to));
  for (const node of picture.nodes) {
    if (!cut.smaller.includes(node.name)) continue;
    layer.append(element("circle", "cut-side", { cx: node.x, cy: node.y, r: node.r + 15 }));
  }
  const total = picture.nodes.filter((node) => node.server).length;
  const end = from.x > to.x ? from : to;
  const room = nodesRoom(picture);
  const x = Math.min(room.width - 8, end.x - 4);
  const y = Math.min(room.height - 40, Math.max(34, end.y));
  const upperIsLarger = isAbove(cut, picture);
  const counts = [cut.larger, cut.smaller].map((names) =>
    texts.countOf(countServers(picture, names), total),
  );
  if (!upperIsLarger) counts.reverse();
  counts.forEach((text, k) => {
    const label = element("text", k === (upperIsLarger ? 0 : 1) ? "cut-count most" : "cut-count", {
      x,
      y: k === 0 ? y - 16 : y + 28,
    });
    label.textContent = text;
    layer.append(label);
  });
  ring.append(layer);
}

/** A wall as the core draws it: ink outline, hatching at 35° to it. */
function partitionShape(from: Point, to: Point): SVGElement {
  const length = distance(from, to);
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const half = WALL_PX / 2;
  let hatch = "";
  for (let x = 0; x < length - HATCH_RUN_PX; x += HATCH_GAP_PX) {
    hatch += `M${x.toFixed(1)} ${half}L${(x + HATCH_RUN_PX).toFixed(1)} ${-half}`;
  }
  const g = document.createElementNS(SVG, "g");
  g.setAttribute("transform", `translate(${from.x} ${from.y}) rotate(${angle})`);
  const body = element("rect", "cut-body", { x: 0, y: -half, width: length, height: WALL_PX });
  const lines = document.createElementNS(SVG, "path");
  lines.setAttribute("class", "cut-hatch");
  lines.setAttribute("d", hatch);
  g.append(body, lines);
  return g;
}

/** Takes the drawing of the tool away. */
export function clearCut(ring: SVGSVGElement): void {
  ring.querySelector(":scope > .cut-tool")?.remove();
}

/** Whether the larger side lies above the line, at its middle. */
function isAbove(cut: Cut, picture: Picture): boolean {
  const height = (names: readonly string[]): number => {
    const nodes = picture.nodes.filter((node) => names.includes(node.name));
    return nodes.reduce((sum, node) => sum + node.y, 0) / Math.max(1, nodes.length);
  };
  return cut.smaller.length === 0 || height(cut.larger) <= height(cut.smaller);
}

function element(
  tag: "rect" | "circle" | "text",
  name: string,
  numbers: Record<string, number>,
): SVGElement {
  const made = document.createElementNS(SVG, tag);
  made.setAttribute("class", name);
  for (const [attribute, value] of Object.entries(numbers))
    made.setAttribute(attribute, String(value));
  return made;
}

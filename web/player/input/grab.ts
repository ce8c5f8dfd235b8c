// A message taken hold of: along its way it is delayed, off its way it is dropped, with a
// modifier key or over its place at the corner it is duplicated. Says which action that is and
// draws it over the ring; writes nothing by itself.

import * as texts from "#texts";
import type { Curve, Point } from "../../shared/geometry.js";
import type { Choice, Picture } from "../../engine/interface.js";

const SVG = "http://www.w3.org/2000/svg";
/** Farther beside its way than this, CSS px, a message is dropped. */
const OFF_WAY_PX = 36;
/** A message moved less than this along its way, CSS px, is where it was. */
const SHORTEST_DELAY_PX = 6;
/** Where letting go duplicates a message: a corner in which nobody stands unless moved there. */
const ZONE = { x: 24, y: 8, width: 124, height: 36 };
const PLATE = { height: 24, beside: 10, inset: 4 };
const HALO_PX = 15;

/** A message that a hand holds, at the instant that is shown. */
export interface Held {
  readonly way: Curve;
  /** Where it was taken hold of. */
  readonly at: Point;
  /** From sending to arrival, virtual µs. */
  readonly flightUs: number;
  /** What its menu offers. */
  readonly choices: readonly Choice[];
}

/** What letting go now would do. */
export interface Grab {
  /** Where the message is drawn. */
  readonly at: Point;
  /** Empty when nothing is to be done. */
  readonly action: string;
}

/** Whether a message that is let go there is duplicated. */
export function overZone({ x, y }: Point): boolean {
  const [right, down] = [x - ZONE.x, y - ZONE.y];
  return right >= 0 && right <= ZONE.width && down >= 0 && down <= ZONE.height;
}

/** What a drag to a point means; `scale`: CSS px for one unit of the drawing. */
export function grabTo(held: Held, to: Point, twice: boolean, scale: number): Grab {
  const offered = (word: string): string =>
    held.choices.find(({ action }) => action.startsWith(`${word} `))?.action ?? "";
  if (twice) return { at: to, action: offered("duplicate") };
  const { x0, y0, x1, y1 } = held.way;
  const length = Math.max(1, Math.hypot(x1 - x0, y1 - y0));
  const [dx, dy] = [(x1 - x0) / length, (y1 - y0) / length];
  const [x, y] = [to.x - held.at.x, to.y - held.at.y];
  const [along, across] = [x * dx + y * dy, Math.abs(x * dy - y * dx)];
  if (across * scale > OFF_WAY_PX) return { at: to, action: offered("drop") };
  const at = { x: held.at.x + along * dx, y: held.at.y + along * dy };
  const delay = offered("delay");
  if (Math.abs(along) * scale < SHORTEST_DELAY_PX || delay === "") return { at, action: "" };
  const ms = Math.max(1, Math.round((Math.abs(along) / length) * (held.flightUs / 1000)));
  return { at, action: delay.replace(/ by \S+$/, ` by ${ms}ms`) };
}

/** Draws it over everything: the way, where the message was and is, what would be written. */
export function drawGrab(ring: SVGSVGElement, picture: Picture, held: Held, grab: Grab): void {
  clearGrab(ring);
  const layer = document.createElementNS(SVG, "g");
  layer.classList.add("grab-tool");
  ring.append(layer);
  const { x0, y0, cx, cy, x1, y1 } = held.way;
  const { x, y } = grab.at;
  const dropped = grab.action.startsWith("drop ");
  layer.append(
    element("path", "grab-way", { d: `M${x0} ${y0}Q${cx} ${cy} ${x1} ${y1}` }),
    element("circle", "grab-was", { cx: held.at.x, cy: held.at.y, r: HALO_PX - 3 }),
    element("circle", "grab-halo", { cx: x, cy: y, r: HALO_PX }),
  );
  if (dropped) {
    const d = `M${x - 15} ${y - 15}l30 30m0 -30l-30 30`;
    layer.append(element("path", "grab-cross", { d }));
  }
  if (held.choices.some(({ action }) => action.startsWith("duplicate "))) {
    const over = grab.action.startsWith("duplicate ") ? "over" : "";
    layer.append(element("rect", `grab-zone ${over}`, { ...ZONE, rx: 8 }));
    const [middle, base] = [ZONE.x + ZONE.width / 2, ZONE.y + ZONE.height / 2 + 4.5];
    layer.append(words("grab-words middle", texts.duplicateHere, middle, base));
  }
  if (grab.action !== "") addPlate(layer, picture, grab);
}

/** Takes the drawing away. */
export function clearGrab(ring: SVGSVGElement): void {
  ring.querySelector(":scope > .grab-tool")?.remove();
}

/** What would be written: on a plate above the message or below it, inside the drawing. */
function addPlate(layer: SVGGElement, picture: Picture, { at, action }: Grab): void {
  const text = words("grab-words mono", action, 0, 0);
  layer.append(text);
  const width = text.getComputedTextLength() + 16;
  const away = HALO_PX + PLATE.beside;
  const y = at.y - away - PLATE.height > 0 ? at.y - away - PLATE.height : at.y + away;
  const right = picture.ring.width - width - PLATE.inset;
  const x = Math.max(PLATE.inset, Math.min(right, at.x - width / 2));
  const plate = element("rect", "grab-plate", { x, y, width, height: PLATE.height, rx: 5 });
  text.before(plate);
  text.setAttribute("x", String(x + 8));
  text.setAttribute("y", String(y + 16.5));
}

function words(name: string, content: string, x: number, y: number): SVGTextElement {
  const text = document.createElementNS(SVG, "text");
  text.setAttribute("class", name);
  text.setAttribute("x", String(x));
  text.setAttribute("y", String(y));
  text.textContent = content;
  return text;
}

function element(
  tag: "rect" | "circle" | "path",
  name: string,
  values: Record<string, number | string>,
): SVGElement {
  const made = document.createElementNS(SVG, tag);
  made.setAttribute("class", name);
  for (const [attribute, value] of Object.entries(values))
    made.setAttribute(attribute, String(value));
  return made;
}

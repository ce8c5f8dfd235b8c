// The gallery's pictures: each scenario's lead figure at its key moment, drawn by the engine that
// plays it. One file serves both themes, because it follows the page that shows it.
import { readFileSync } from "node:fs";
import { loadBuilds } from "../lib/builds.mjs";
import { CATALOGUE } from "../lib/engine.mjs";

const STYLE = new URL("../../web/generated/picture.css", import.meta.url);
/** The page's own themes; a still has only the one of the page around it. */
const THEMES = /\[data-theme=\w+\],:host\(\[data-theme=\w+\]\)\{[^}]*\}/g;
/** An image cannot load the page's fonts. These are no wider, so every text stays in its box. */
const FONTS = ':root{--hb-font:Inter,"Helvetica Neue",Arial,sans-serif}';
/** The widths that a figure is tried at, from about a card's own. The first that fits has the largest
 * text. */
const WIDTHS = [400, 440, 480, 540, 600, 680, 760];
/** The shape of a card's picture, in web/site/pages/gallery.css. */
const HEIGHT_PER_WIDTH = 3 / 4;

/** @typedef {import("../../web/engine/interface.js").Picture} Picture */

/** The lead figure at the engine's cursor as an `<svg>`, or undefined if there is none.
 * @param {{ picture_for(width: number, height: number): Picture }} engine */
function leadFigure(engine) {
  /** @type {{ picture: Picture, span: number } | undefined} */
  let best;
  for (const width of WIDTHS) {
    if (best && best.span <= width) break;
    const picture = engine.picture_for(width, width * HEIGHT_PER_WIDTH);
    if (!picture.groups.some(({ key }) => key === "panel:figure")) return undefined;
    // A figure that does not fit is larger than its room.
    const span = Math.max(picture.ring.width, picture.ring.height / HEIGHT_PER_WIDTH);
    if (!best || span < best.span) best = { picture, span };
  }
  if (!best) return undefined;
  const { ring, groups } = best.picture;
  const drawn = groups.map(({ svg }) => svg).join("");
  return `<svg class="hb-picture" viewBox="0 0 ${ring.width} ${ring.height}">${drawn}</svg>`;
}

/** A scenario's still. Without a lead figure it shows the nodes as a phone does.
 * @param {import("../lib/builds.mjs").Bindings["Engine"]} Engine @param {string} text */
export function thumbnail(Engine, text) {
  const style = readFileSync(STYLE, "utf8").replaceAll(THEMES, "") + FONTS;
  const engine = new Engine(text);
  const instant = engine.seek_telling();
  const figure = leadFigure(engine);
  engine.free();
  const drawing = figure ?? `${Engine.poster(text, instant, "phone").split("</svg>", 1)[0]}</svg>`;
  const svg = drawing.replace("<svg ", '<svg xmlns="http://www.w3.org/2000/svg" ');
  return `${svg.replace(">", `><style>${style}</style>`)}\n`;
}

/** Name and drawing of each scenario's still.
 * @returns {Promise<{ name: string, svg: string }[]>} */
export async function thumbnails(scenarios = CATALOGUE) {
  const { classFor } = await loadBuilds();
  return scenarios.map(({ name, text }) => ({ name, svg: thumbnail(classFor(text), text) }));
}

// The gallery's pictures: one still of each run of the catalogue, drawn by the same engine that
// plays it. The instant is chosen by rule, never by hand: the violation, else the caption in the
// middle of the story. One file serves light and dark: it follows the page that shows it.
import { readFileSync } from "node:fs";
import { loadBuilds } from "../lib/builds.mjs";
import { CATALOGUE, HORIZON_US } from "../lib/engine.mjs";

const STYLE = new URL("../../web/generated/picture.css", import.meta.url);
/** The page's own themes; a still has only the one of the page around it. */
const THEMES = /\[data-theme=\w+\],:host\(\[data-theme=\w+\]\)\{[^}]*\}/g;
/** At the size of a card only the nodes' names can be read, and they are larger. A server's (15)
 * stands in its middle, as no second line follows; a client's (14) does already. */
const CARD =
  ".hb-picture text{display:none}.hb-picture .hb-name{display:inline}" +
  '.hb-name[font-size="15"]{font-size:19px;transform:translateY(6px)}' +
  '.hb-name[font-size="14"]{font-size:18px}';

/** The telling instant of a run: virtual µs.
 * @param {import("../../web/generated/happens_before.js").Engine} engine */
export function tellingInstant(engine) {
  engine.seek(engine.end() ?? HORIZON_US);
  /** @type {{ time: number } | undefined} */
  const violation = engine.violation();
  if (violation) return violation.time;
  /** @type {{ time: number }[]} */
  const spoken = engine.beats().spoken;
  return spoken[Math.floor((spoken.length - 1) / 2)]?.time ?? 0;
}

/** A scenario's still. @param {import("../lib/builds.mjs").Bindings["Engine"]} Engine
 * @param {string} text */
export function thumbnail(Engine, text) {
  const style = readFileSync(STYLE, "utf8").replaceAll(THEMES, "") + CARD;
  const engine = new Engine(text);
  const instant = tellingInstant(engine);
  engine.free();
  const ring = Engine.poster(text, instant, "phone").split("</svg>", 1)[0] ?? "";
  const svg = ring.replace("<svg ", '<svg xmlns="http://www.w3.org/2000/svg" ');
  return `${svg.replace(">", `><style>${style}</style>`)}</svg>\n`;
}

/** Name and drawing of each scenario's still.
 * @returns {Promise<{ name: string, svg: string }[]>} */
export async function thumbnails(scenarios = CATALOGUE) {
  const { classFor } = await loadBuilds();
  return scenarios.map(({ name, text }) => ({ name, svg: thumbnail(classFor(text), text) }));
}

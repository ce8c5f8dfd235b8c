// The picture that the page shows before the engine has loaded: the hero scenario at its first
// caption, drawn by the same engine. The player opens the scenario at that instant.
import { readFileSync } from "node:fs";
import { loadBuild } from "../lib/builds.mjs";
import { HORIZON_US, readCatalogue } from "../lib/engine.mjs";

const STYLE = new URL("../../web/generated/picture.css", import.meta.url);

/** The player's own limits, in web/player/input/main-actions.ts and web/player/stage/fit.ts. */
const BUTTONS = 3;
const LARGEST_SCALE = 1.6;
const BETWEEN_DRAWINGS = 8;

/** Sizes a picture's drawings so that together they fill their box, as the player does.
 * @param {string} markup @param {"row" | "column"} direction */
function scaled(markup, direction) {
  const root = /<svg (?=[^>]*data-drawing)(?=[^>]*viewBox="0 0 ([\d.]+) ([\d.]+)")/g;
  const sizes = [...markup.matchAll(root)].map(([, w, h]) => ({ w: Number(w), h: Number(h) }));
  if (sizes.length === 0) throw new Error("the poster has no drawing with a viewBox");
  const isRow = direction === "row";
  const gap = isRow ? BETWEEN_DRAWINGS : 0;
  const along = sizes.reduce((sum, { w, h }) => sum + (isRow ? w : h) + gap, -gap);
  const across = Math.max(...sizes.map(({ w, h }) => (isRow ? h : w)));
  const [width, height] = isRow ? [along, across] : [across, along];
  const unit = `min(100cqw / ${width}, 100cqh / ${height}, ${LARGEST_SCALE}px)`;
  const drawings = markup.replaceAll(
    root,
    (_, w, h) => `<svg style="width:calc(${w} * var(--unit));height:calc(${h} * var(--unit))" `,
  );
  return `<div style="--unit:${unit};flex-direction:${direction};gap:calc(${gap} * var(--unit))">${drawings}</div>`;
}

/** @param {string} text */
const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");

/** What the page shows before the player runs, as HTML, and the instant in virtual µs. */
export async function poster() {
  const { Engine } = await loadBuild("happens_before");
  const hero = readCatalogue().find((entry) => entry.hero);
  if (!hero) throw new Error("no scenario of the catalogue is the hero");
  const engine = new Engine(hero.text);
  engine.seek(engine.end() ?? HORIZON_US);
  /** @type {{ time: number, text: string, under: string }[]} */
  const spoken = engine.beats().spoken;
  const { time: timeUs, text: caption, under } = spoken[0] ?? { time: 0, text: "", under: "" };
  engine.seek(timeUs);
  /** @type {{ label: string }[]} */
  const actions = engine.actions();
  return {
    timeUs,
    title: escaped(hero.title),
    caption: escaped(caption),
    under: escaped(under),
    actions: actions
      .slice(0, BUTTONS)
      .map(({ label }) => `<p class="still-button">${escaped(label)}</p>`)
      .join(""),
    events: spoken
      .map(({ time, text }) => `<li>${(time / 1e6).toFixed(3)} s: ${escaped(text)}</li>`)
      .join(""),
    wide: `<style>${readFileSync(STYLE, "utf8")}</style>${scaled(Engine.poster(hero.text, timeUs, "wide"), "row")}`,
    phone: scaled(Engine.poster(hero.text, timeUs, "phone"), "column"),
  };
}

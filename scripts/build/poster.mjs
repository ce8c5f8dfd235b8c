// The picture that the page shows before the engine has loaded: the home page's scenario at its timed
// caption, drawn by the same engine. The player opens the scenario at that instant.
import { readFileSync } from "node:fs";
import { loadBuild } from "../lib/builds.mjs";
import { durationUs, findLine } from "../../web/shared/scenario-line.js";
import { protocolIn } from "../../web/shared/scenario-source.js";

const SCENARIO = new URL("../../web/site/guides/home.hb", import.meta.url);

/** The player's own limit, in web/player/features/input/main-actions.ts. */
const BUTTONS = 2;
/** The picture's room in a laptop's window and on a phone. In any other, the poster is scaled. */
const WIDE = { width: 1280, height: 556 };
const PHONE = { width: 390, height: 574 };

const BLANK = { title: "", caption: "", under: "", actions: "", events: "", wide: "", phone: "" };

/** The figure for a room, sized to fill its box.
 * @param {{ poster_for(width: number, height: number): string }} engine @param {typeof WIDE} room */
function figure(engine, { width, height }) {
  const [drawing = ""] = engine.poster_for(width, height).split("</svg>", 1);
  return `<div>${drawing.replace("<svg ", '<svg style="width:100cqw;height:100cqh" ')}</svg></div>`;
}

/** @param {string} text */
const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");

/** What the page shows before the player runs, as HTML. */
export async function poster() {
  const { Engine } = await loadBuild("happens_before");
  const scenario = readFileSync(SCENARIO, "utf8");
  // Under `npm run start:protocol`, this engine has only the protocol that is being served.
  if (!Engine.own_protocols().includes(protocolIn(scenario))) return BLANK;
  const engine = new Engine(scenario);
  engine.set_plain(true);
  engine.seek(durationUs(findLine(scenario, "at")?.time?.text ?? "") ?? 0);
  /** @type {{ time: number, text: string, under: string }[]} */
  const spoken = engine.beats().spoken;
  const { text: caption = "", under = "" } = spoken.at(-1) ?? {};
  /** @type {{ label: string }[]} */
  const actions = engine.actions();
  return {
    title: escaped(engine.describe().title),
    caption: escaped(caption),
    under: escaped(under),
    actions: actions
      .slice(0, BUTTONS)
      .map(({ label }) => `<p class="still-button">${escaped(label)}</p>`)
      .join(""),
    events: spoken
      .map(({ time, text }) => `<li>${(time / 1e6).toFixed(3)} s: ${escaped(text)}</li>`)
      .join(""),
    wide: figure(engine, WIDE),
    phone: figure(engine, PHONE),
  };
}

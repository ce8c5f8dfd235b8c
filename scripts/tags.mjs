// How many texts play to their end in the engines of tags, of random ones that these were not made
// for: `node scripts/tags.mjs [COUNT]` after `npm run build`. Where one ends, a larger engine takes
// over, so this is a matter of bytes, never of what is shown.
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { merged } from "../web/player/streams.js";
import { raftTexts, tagTexts } from "./raft-texts.mjs";

const COUNT = Number(process.argv[2] ?? 200);
/** Those that the engines are made with are the first. */
const FIRST = 100_000;
const LOOK_US = 30_000;
/** How far a text without an end is played, virtual µs. */
const HORIZON_US = 5_000_000;

/** Plays a text as a tag does.
 * @param {typeof import("../web/generated/playing.js").Engine} Engine @param {string} text */
function play(Engine, text) {
  const engine = new Engine(text);
  engine.describe();
  engine.picture("phone");
  const last = engine.end() ?? HORIZON_US;
  for (let now = 0; now < last; now += LOOK_US) {
    engine.advance(now + LOOK_US);
    engine.changed_groups();
    engine.frame();
    engine.checks();
    engine.beats();
    engine.digest();
  }
  engine.free();
}

for (const [name, texts] of /** @type {const} */ ([
  ["tag", tagTexts(FIRST, COUNT)],
  ["raft", raftTexts(FIRST, COUNT)],
])) {
  const packed = readFileSync(new URL(`../web/generated/${name}.wasm.gzip`, import.meta.url));
  const module = new WebAssembly.Module(merged(new Uint8Array(gunzipSync(packed)).buffer));
  let ended = 0;
  for (const [place, text] of texts.entries()) {
    // A trap leaves an engine as it is: each text gets one of its own.
    /** @type {typeof import("../web/generated/playing.js")} */
    const { initSync, Engine } = await import(`../web/generated/playing.js?${name}${place}`);
    initSync({ module });
    try {
      play(Engine, text);
    } catch (error) {
      if (!(error instanceof WebAssembly.RuntimeError)) throw error;
      ended += 1;
      if (process.env["TEXTS"]) console.log(text);
    }
  }
  console.log(`${name}: ${COUNT - ended} of ${COUNT} texts play to their end`);
}

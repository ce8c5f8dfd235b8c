// The README's animation, from a real run: `node scripts/assets/animation.mjs [COMMAND]`. The
// command draws each instant, and Chromium paints it. Without an argument, the script uses the
// command that `npm run package` builds.
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { COMMAND } from "../build/command.mjs";
import { launchChromium } from "../lib/chromium.mjs";
import { ROOT, run } from "../lib/stages.mjs";

/** @type {typeof import("gifenc")} */
const { applyPalette, GIFEncoder, quantize } = createRequire(import.meta.url)("gifenc");

const OUT = join(ROOT, "docs/pictures/run.gif");
const SCENARIO = "minority-leader";
/** The instants to draw, in virtual ms. */
const TIMES = Array.from({ length: 121 }, (_, k) => 800 + 16 * k);
const FRAME_MS = 90;
/** How long a frame stays if it has a new caption, or is the last. */
const READING_MS = 1400;
/** The palette has one more entry, for pixels that have not changed. */
const COLOURS = 63;

/** @param {string} name */
function fontFace(name) {
  const file = `node_modules/@fontsource-variable/${name}/files/${name}-latin-wght-normal.woff2`;
  const url = `data:font/woff2;base64,${readFileSync(join(ROOT, file), "base64")}`;
  return `@font-face{font-family:${name};font-weight:100 900;src:url(${url})}`;
}

/** The SVG of each instant. */
function draw() {
  using folder = mkdtempDisposableSync(join(tmpdir(), "happens-before-animation-"));
  const flags = ["--theme", "light", ...TIMES.flatMap((ms) => ["--at", `${ms}ms`])];
  run(process.argv[2] ?? COMMAND, ["render", SCENARIO, ...flags, "-o", folder.path]);
  return TIMES.map((ms) => readFileSync(join(folder.path, `${SCENARIO}-${ms}ms.svg`), "utf8"));
}

/** Runs in the browser. Returns the picture's pixels in base64, which is quick to transfer.
 * @param {{ svg: string, width: number, height: number }} picture */
async function paint({ svg, width, height }) {
  const image = new Image();
  image.src = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
  await image.decode();
  const context = new OffscreenCanvas(width, height).getContext("2d");
  if (!context) throw new Error("Chromium has no canvas");
  context.drawImage(image, 0, 0, width, height);
  return new Uint8Array(context.getImageData(0, 0, width, height).data.buffer).toBase64();
}

const stills = draw();
const captions = stills.map((svg) => /<text class="hb-title.*?<\/text>/.exec(svg)?.[0]);
const [, width = 0, height = 0] = (/viewBox="0 0 (\d+) (\d+)/.exec(stills[0] ?? "") ?? []).map(
  Number,
);
const fonts = `${fontFace("inter")}${fontFace("jetbrains-mono")}svg{--hb-font:inter;--hb-mono:jetbrains-mono}`;

const browser = await launchChromium();
const page = await browser.newPage();
const frames = [];
for (const still of stills) {
  const svg = still.replace("</style>", () => `${fonts}</style>`);
  const pixels = await page.evaluate(paint, { svg, width, height });
  frames.push(new Uint8ClampedArray(Buffer.from(pixels, "base64")));
}
await browser.close();

const samples = Buffer.concat(frames.filter((_, k) => k % 10 === 0).map((it) => Buffer.from(it)));
const colours = quantize(new Uint8ClampedArray(samples), COLOURS);
const [palette, transparentIndex] = [[...colours, [0, 0, 0]], colours.length];
const gif = GIFEncoder();
/** @type {Uint8Array | undefined} */
let before;
for (const [k, frame] of frames.entries()) {
  const now = applyPalette(frame, colours);
  const changed = now.map((colour, at) => (colour === before?.[at] ? transparentIndex : colour));
  const pauses = captions[k] !== captions[k - 1] || k === frames.length - 1;
  const delay = pauses ? READING_MS : FRAME_MS;
  // With `dispose: 1`, a frame is drawn over the one before it.
  gif.writeFrame(changed, width, height, {
    palette,
    delay,
    transparent: true,
    transparentIndex,
    dispose: 1,
  });
  before = now;
}
gif.finish();
writeFileSync(OUT, gif.bytes());
console.log(`run.gif: ${frames.length} frames, ${Math.round(gif.bytes().length / 1000)} kB`);

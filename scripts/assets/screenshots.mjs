// The pictures of the README and the manual, from real runs at fixed instants:
// `node scripts/assets/screenshots.mjs` after `npm run build`. Writes docs/pictures/; the same
// build gives the same pictures.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { SITE } from "../lib/site-url.mjs";
import { launchChromium } from "../lib/chromium.mjs";
import { ROOT } from "../lib/stages.mjs";

/** @typedef {import("@playwright/test").Page} Page */
/**
 * A picture: which run, at which virtual µs, in which window, and what is done before.
 * @typedef {object} Shot
 * @property {string} file
 * @property {string} run
 * @property {number} timeUs
 * @property {"light" | "dark"} theme
 * @property {{ width: number, height: number }} [window]
 * @property {(page: Page) => Promise<void>} [before]
 */

const OUT = join(ROOT, "docs/pictures");
const WINDOW = { width: 1280, height: 800 };
/** Sharp where it is shown half as wide. */
const SCALE = 1.25;
const QUALITY = 0.7;

/** @type {Shot[]} */
const SHOTS = [
  { file: "lesson", run: "course/consistent-hashing/1", timeUs: 500_000, theme: "light" },
  {
    file: "design",
    run: "product-pages",
    timeUs: 15_000_000,
    theme: "dark",
    window: { width: 1600, height: 1000 },
  },
  {
    file: "editor",
    run: "three-tier-app",
    timeUs: 4_000_000,
    theme: "light",
    before: (page) => page.getByRole("button", { name: "db Database", exact: true }).click(),
  },
  { file: "violation", run: "double-spend", timeUs: 2_290_000, theme: "light" },
  {
    file: "space-time",
    run: "leader-dies",
    timeUs: 1_300_000,
    theme: "dark",
    before: async (page) => {
      await page.keyboard.press("v");
      const diagram = page.getByRole("application", { name: "Space-time diagram" });
      await diagram.waitFor();
      await page.getByRole("button", { name: "Fit" }).click();
      await diagram.focus();
      // To the last event of the new leader, and what led to it.
      for (const key of ["Enter", "ArrowLeft"]) await page.keyboard.press(key);
    },
  },
  {
    file: "gallery",
    run: "",
    timeUs: 660_000,
    theme: "light",
    before: async (page) => {
      await page.getByRole("navigation").getByRole("link", { name: "All scenarios" }).click();
      await page.getByRole("heading", { name: "All scenarios" }).waitFor();
      // Those in sight; the others are fetched when they come near.
      await page.waitForFunction(() => {
        const stills = [...document.querySelectorAll("img")].filter(
          (still) => Math.abs(still.getBoundingClientRect().top) < window.innerHeight,
        );
        return stills.every((still) => still.complete && still.naturalWidth > 0);
      });
    },
  },
  {
    file: "phone",
    run: "fencing-tokens",
    timeUs: 1_800_000,
    theme: "light",
    window: { width: 390, height: 844 },
  },
];

await import("../test/serve.mjs");

// Hinting rounds the width of each letter, which makes words run together.
const browser = await launchChromium("--font-render-hinting=none");
mkdirSync(OUT, { recursive: true });
for (const shot of SHOTS) {
  const image = await take(shot);
  writeFileSync(join(OUT, `${shot.file}.webp`), image);
  console.log(`${shot.file}.webp`.padEnd(18), `${Math.round(image.length / 1000)} kB`);
}
await browser.close();
process.exit();

/** @param {Shot} shot */
async function take({ run, timeUs, theme, window = WINDOW, before }) {
  const context = await browser.newContext({
    viewport: window,
    colorScheme: theme,
    deviceScaleFactor: SCALE,
    serviceWorkers: "block",
  });
  const page = await context.newPage();
  await page.goto(`${SITE}${run === "" ? "" : `#${run}`}`);
  await page.waitForFunction(() => {
    const element = document.querySelector("happens-before");
    return /^[0-9a-f]{16}$/.test(String(Reflect.get(element ?? {}, "digest")));
  });
  await page.locator("happens-before").evaluate((/** @type {any} */ element, time) => {
    element.pause();
    element.time = time;
  }, timeUs);
  await before?.(page);
  // Two frames: what was asked for has been drawn.
  await page.evaluate(
    () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
  );
  const png = await page.screenshot({ animations: "disabled" });
  const webp = await compress(page, png);
  await context.close();
  return webp;
}

/** A browser writes WebP; nothing else need be installed.
 * @param {Page} page @param {Buffer} png */
async function compress(page, png) {
  const url = await page.evaluate(
    async ({ source, quality }) => {
      const image = new Image();
      image.src = source;
      await image.decode();
      const canvas = document.createElement("canvas");
      canvas.width = image.naturalWidth;
      canvas.height = image.naturalHeight;
      canvas.getContext("2d")?.drawImage(image, 0, 0);
      return canvas.toDataURL("image/webp", quality);
    },
    { source: `data:image/png;base64,${png.toString("base64")}`, quality: QUALITY },
  );
  return Buffer.from(url.slice(url.indexOf(",") + 1), "base64");
}

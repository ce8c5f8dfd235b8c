// Draws the icons of the installed page from web/icon.svg, into web/public/icons/. They are in
// git: run this again only when the drawing has changed.
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { launchChromium } from "../lib/chromium.mjs";
import { ROOT } from "../lib/stages.mjs";

const OUT = join(ROOT, "web/public/icons");
/** Name, side in px, and how much of it the drawing takes: systems cut maskable ones round.
 * @type {[string, number, number][]} */
const ICONS = [
  ["icon-192.png", 192, 0.84],
  ["icon-512.png", 512, 0.84],
  ["maskable-512.png", 512, 0.6],
  ["apple-touch-icon.png", 180, 0.76],
];

const svg = readFileSync(join(ROOT, "web/icon.svg"), "utf8");
mkdirSync(OUT, { recursive: true });
const browser = await launchChromium();
for (const [name, side, share] of ICONS) {
  const page = await browser.newPage({ viewport: { width: side, height: side } });
  await page.setContent(
    `<style>body{margin:0;height:100vh;display:grid;place-items:center;background:#faf8f4}
      svg{width:${share * 100}%}</style>${svg}`,
  );
  await page.screenshot({ path: join(OUT, name) });
  await page.close();
}
await browser.close();

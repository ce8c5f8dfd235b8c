// Time from the page's address to the first frame of its run, with nothing in any cache: Chromium
// without a GPU, 1280x800. `node scripts/bench/first-frame.mjs` after `npm run build`; judges
// nothing.
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { SITE } from "../lib/site-url.mjs";
import { launchChromium } from "../lib/chromium.mjs";
import { ROOT } from "../lib/stages.mjs";
import { quantile } from "./tracing.mjs";

const ROUNDS = 7;

// Hosts compress what they serve, so this measures a compressed copy of the site.
const folder = mkdtempSync(join(tmpdir(), "happens-before-"));
process.once("exit", () => rmSync(folder, { recursive: true }));
cpSync(join(ROOT, "dist"), folder, { recursive: true });
for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
  const file = join(entry.parentPath, entry.name);
  if (entry.isFile()) writeFileSync(`${file}.gz`, gzipSync(readFileSync(file)));
}
process.env["SITE_FOLDER"] = folder;
await import("../test/serve.mjs");

/** Round trip in ms, bytes a second. @type {[string, number, number][]} */
const NETWORKS = [
  ["from this machine", 0, -1],
  ["10 Mbit/s, 40 ms round trip", 40, 1_250_000],
];

const browser = await launchChromium();
for (const [name, latency, downloadThroughput] of NETWORKS) {
  const times = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    const cdp = await page.context().newCDPSession(page);
    await cdp.send("Network.enable");
    const network = { offline: false, latency, downloadThroughput, uploadThroughput: -1 };
    await cdp.send("Network.emulateNetworkConditions", network);
    await page.addInitScript(() => {
      const drawn = new Promise((resolve) => {
        // A task that a frame asks for runs when that frame is painted.
        const frame = () => setTimeout(() => resolve(performance.now()));
        addEventListener("ready", () => requestAnimationFrame(frame), { capture: true });
      });
      Reflect.set(globalThis, "drawn", drawn);
    });
    await page.goto(SITE);
    times.push(Math.round(await page.evaluate(() => Reflect.get(globalThis, "drawn"))));
    await page.close();
  }
  times.sort((a, b) => a - b);
  console.log(`${name}: ${quantile(times, 0.5)} ms (${times[0]} to ${times.at(-1)})`);
}
await browser.close();
process.exit(0);

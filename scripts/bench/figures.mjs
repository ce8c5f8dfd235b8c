// The main thread's work for each frame while each protocol's first scenario plays from its second
// caption on: Chromium without a GPU, 1280x800. `node scripts/bench/figures.mjs [SECONDS]` after
// `npm run build`.
import { readFileSync } from "node:fs";
import { SITE } from "../lib/site-url.mjs";
import { launchChromium } from "../lib/chromium.mjs";
import { quantile, report, Tracer } from "./tracing.mjs";
import { protocolIn } from "../../web/shared/scenario-source.js";

const SECONDS = Number(process.argv[2] ?? 2);
const FRAME_MS = 1000 / 60;
const SLOWEST = 3;
await import("../test/serve.mjs");

/** @type {{ name: string, text: string }[]} */
const catalogue = JSON.parse(readFileSync("web/generated/catalogue.json", "utf8"));
/** The first scenario of each protocol. @type {Map<string, string>} */
const scenarios = new Map();
for (const { name, text } of catalogue) {
  const protocol = protocolIn(text) || "raft";
  if (!scenarios.has(protocol)) scenarios.set(protocol, name);
}

const browser = await launchChromium();
const page = await browser.newPage({
  viewport: { width: 1280, height: 800 },
  serviceWorkers: "block",
});
const player = page.locator("happens-before");
const tracer = new Tracer(await page.context().newCDPSession(page));

/** @param {string} name */
async function measure(name) {
  await page.goto("about:blank");
  await page.goto(`${SITE}#${name}`);
  await page.waitForFunction(() => {
    const element = document.querySelector("happens-before");
    return /^[0-9a-f]{16}$/.test(String(Reflect.get(element ?? {}, "digest")));
  });
  await page.getByRole("button", { name: "Next caption" }).click();
  return tracer.frames(async () => {
    await player.evaluate((/** @type {any} */ element) => element.play());
    await page.waitForTimeout(SECONDS * 1000);
  });
}

/** @type {{ name: string, work: number[] }[]} */
const results = [];
for (const name of scenarios.values()) results.push({ name, work: await measure(name) });
await browser.close();

results.sort((a, b) => quantile(b.work, 0.95) - quantile(a.work, 0.95));
const all = results.flatMap(({ work }) => work).toSorted((a, b) => a - b);
report(`${results.length} scenarios`, all);
for (const { name, work } of results.slice(0, SLOWEST)) report(name, work);
const smooth = results.filter(({ work }) => work.length > 1 && quantile(work, 0.95) <= FRAME_MS);
console.log(`${smooth.length} of ${results.length} are within ${FRAME_MS.toFixed(1)} ms at p95`);
process.exit();

// Work of the main thread for each frame while a hundred nodes with timers and some 2,000 messages
// are on stage, and what a page at rest costs: Chromium without a GPU, 1280x800.
// `node scripts/bench/frames.mjs [SECONDS]` after `npm run build`; fails over 16 ms at the 95th of
// 100 frames, 33 ms at the 99th, and when a page at rest asks for frames or 1% of a core.
import { SITE } from "../lib/site-url.mjs";
import { launchChromium } from "../lib/chromium.mjs";
import { quantile, report, Tracer } from "./tracing.mjs";

const SECONDS = Number(process.argv[2] ?? 10);
const REST_S = 5;
const P95_MS = 16;
const P99_MS = 33;
const REST_SHARE = 0.01;
await import("../test/serve.mjs");

// The leader's pulses and their answers: 198 each 80 ms, each under way for 700 to 900 ms. The run
// starts before they reach anybody, and is looked at once they all are on their way.
const TEXT = `scenario "A hundred servers"
protocol raft
nodes 100
seed 7
latency 700ms..900ms
set heartbeat 80ms
set election-timeout 6s..9s
client c1 every 500ms put x
at 1us timeout n1
`;
const FROM_S = 6;

const browser = await launchChromium();
const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
await page.goto(SITE);
const player = page.locator("happens-before");
await page.waitForFunction(() => {
  const element = document.querySelector("happens-before");
  return /^[0-9a-f]{16}$/.test(String(Reflect.get(element ?? {}, "digest")));
});

/** What is on stage now. */
const onStage = () =>
  player.evaluate((/** @type {any} */ element) => {
    const flying = element.stage.messagesInFlight(element.time).length;
    const frame = element.session.read((/** @type {any} */ engine) => engine.frame());
    return { flying, timers: frame[1], seconds: element.time / 1e6 };
  });

await player.evaluate(
  async (/** @type {any} */ element, { text, from }) => {
    element.scenario = text;
    element.pause();
    await new Promise((resolve) => element.whenOpen(() => resolve(undefined)));
    element.time = from * 1e6;
  },
  { text: TEXT, from: FROM_S },
);
const cdp = await page.context().newCDPSession(page);
await cdp.send("Performance.enable");
const tracer = new Tracer(cdp);
const wait = (/** @type {number} */ seconds) => page.waitForTimeout(seconds * 1000);
const tell = async (/** @type {string} */ when) => {
  const { flying, timers, seconds } = await onStage();
  console.log(`${when}: at ${seconds.toFixed(3)} s, ${flying} messages, ${timers} timers`);
};

let failed = false;
/** @param {string} name @param {number[]} work */
function judge(name, work) {
  report(name, work);
  failed ||= work.length < 2 || quantile(work, 0.95) > P95_MS || quantile(work, 0.99) > P99_MS;
}

await tell("begins");
judge(
  "playing, 1 s here = 1 s there",
  await tracer.frames(async () => {
    await player.evaluate((/** @type {any} */ element) => element.play());
    await wait(SECONDS);
    await player.evaluate((/** @type {any} */ element) => element.pause());
  }),
);
await tell("ends");

/** Seconds that the page's main thread has worked. */
async function worked() {
  const { metrics } = await cdp.send("Performance.getMetrics");
  return metrics.find(({ name }) => name === "TaskDuration")?.value ?? 0;
}

/** @param {string} name */
async function rest(name) {
  await wait(1);
  const before = await worked();
  let after = before;
  const frames = await tracer.frames(async () => {
    await wait(REST_S);
    after = await worked();
  });
  const share = (after - before) / REST_S;
  console.log(`${name}: ${frames.length} frames, ${(share * 100).toFixed(2)}% of a core`);
  failed ||= frames.length > 0 || share > REST_SHARE;
}
await rest("paused");
await player.evaluate((/** @type {any} */ element) => {
  Object.defineProperty(document, "hidden", { get: () => true, configurable: true });
  Object.defineProperty(document, "visibilityState", { get: () => "hidden", configurable: true });
  document.dispatchEvent(new Event("visibilitychange"));
  element.play();
});
await rest("hidden, playing");
await browser.close();
if (failed) console.error(`over ${P95_MS} or ${P99_MS} ms, or work at rest`);
process.exit(failed ? 1 : 0);

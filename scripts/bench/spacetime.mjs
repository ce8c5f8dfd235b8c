// Work of the main thread for each frame while the space-time diagram of a long run is moved and
// zoomed, in Chromium without a GPU, 1280x800. `node scripts/bench/spacetime.mjs [EVENTS]` after
// `npm run build`; prints milliseconds, fails over 33 at the 99th of 100.
import { SITE } from "../lib/site-url.mjs";
import { launchChromium } from "../lib/chromium.mjs";
import { quantile, report, Tracer } from "./tracing.mjs";

const EVENTS = Number(process.argv[2] ?? 100_000);
const FRAMES = 240;
const LIMIT_MS = 33;
await import("../test/serve.mjs");

const TEXT = `scenario "A long run"
protocol raft
nodes 5
seed 7
loss 1%
client c1 every 20ms put x or get x
client c2 every 30ms put y or get y
${Array.from({ length: 40 }, (_, k) => `at ${3 + 5 * k}s crash leader\nat ${5 + 5 * k}s restart all`).join("\n")}
`;

const browser = await launchChromium();
const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
await page.goto(SITE);
const player = page.locator("happens-before");
await page.waitForFunction(() => {
  const element = document.querySelector("happens-before");
  return /^[0-9a-f]{16}$/.test(String(Reflect.get(element ?? {}, "digest")));
});
const known = await player.evaluate(
  async (/** @type {any} */ element, { text, events }) => {
    element.scenario = text;
    element.pause();
    for (let second = 1; ; second += 1) {
      element.time = second * 1_000_000;
      await new Promise((resolve) => setTimeout(resolve));
      const count = element.session?.read((/** @type {any} */ engine) => engine.events()) ?? 0;
      if (count >= events || second > 3000) return { count, second };
    }
  },
  { text: TEXT, events: EVENTS },
);
await page.keyboard.press("v");
const diagram = page.getByRole("application", { name: "Space-time diagram" });
await diagram.waitFor();
const box = await diagram.boundingBox();
if (box === null) throw new Error("the page shows no diagram");
console.log(
  `${known.count} events in ${known.second} s of virtual time, ${Math.round(box.width)}x${Math.round(box.height)} px`,
);

const tracer = new Tracer(await page.context().newCDPSession(page));

/**
 * Main-thread work for each frame, ms, while so many wheel events are dispatched, one a frame.
 * @param {{ ctrl: boolean, dx: number, dy: number, turn: number }} wheel
 */
function measure(wheel) {
  return tracer.frames(() =>
    diagram.evaluate(
      (canvas, { ctrl, dx, dy, turn, frames }) =>
        new Promise((resolve) => {
          const place = canvas.getBoundingClientRect();
          let left = frames;
          const step = () => {
            const sign = Math.floor((frames - left) / turn) % 2 === 0 ? 1 : -1;
            const init = { bubbles: true, cancelable: true, ctrlKey: ctrl };
            const at = { clientX: place.x + place.width * 0.5, clientY: place.y + 100 };
            canvas.dispatchEvent(
              new WheelEvent("wheel", { ...init, ...at, deltaX: sign * dx, deltaY: sign * dy }),
            );
            left -= 1;
            if (left > 0) requestAnimationFrame(step);
            else resolve(undefined);
          };
          requestAnimationFrame(step);
        }),
      { ...wheel, frames: FRAMES },
    ),
  );
}

let worst = 0;
/** @param {string} name @param {number[]} work */
function judge(name, work) {
  worst = Math.max(worst, quantile(work, 0.99));
  report(name, work);
}

const PAN = { ctrl: false, dx: 24, dy: 0, turn: 120 };
const ZOOM = { ctrl: true, dx: 0, dy: 12, turn: 120 };
judge("pan, single messages", await measure(PAN));
judge("zoom, single messages to bands", await measure({ ...ZOOM, dy: 16 }));
await page.getByRole("button", { name: "Zoom out" }).click({ clickCount: 4 });
judge("pan, half way", await measure(PAN));
await page.getByRole("button", { name: "Fit" }).click();
judge("pan, the whole run", await measure(PAN));
judge("zoom, from the whole run", await measure({ ...ZOOM, dy: -16 }));
await diagram.focus();
await page.keyboard.press("Enter");
judge("pan, with a past", await measure(PAN));
await browser.close();
if (worst > LIMIT_MS) console.error(`over ${LIMIT_MS} ms`);
process.exit(worst > LIMIT_MS ? 1 : 0);

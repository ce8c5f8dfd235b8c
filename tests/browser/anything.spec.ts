// A monkey test: random input must never break the page, and the displayed run must always match a
// fresh run of its scenario. A failure reports the seed and every action.
import type { Page } from "@playwright/test";
import { CATALOGUE, loadEngine } from "../../scripts/lib/engine.mjs";
import { dice, FIRST_SEED } from "../random.js";
import { openPage, PHONE, type Player, WIDE } from "./player.js";
import { expect, test } from "./test.js";

/** The number of seeds in the short and the long test, and the number of actions per seed. */
const SEEDS = 1;
const LONG_SEEDS = 60;
const ACTIONS = 50;
/** The run is compared with a fresh run of its scenario after every this many actions. */
const COMPARE_EVERY = 6;

const KEYS =
  "Space Enter Escape Tab Shift+Tab Home End Delete Control+z Control+y Control+k ? , . [ ] + - 0 1 5 9"
    .split(" ")
    .concat(["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "Shift+ArrowLeft"])
    .concat(Array.from("abcdefghijklmnopqrstuvwxyz"));
const LINES = [
  "at 1s crash leader",
  'when leader say "hi {node}"',
  "loss 20%",
  "nodes 1",
  "nodes 99",
  "seed 77",
  "protocol paxos",
  "nonsense",
  "at 0.5s wipe n2",
  "end 3s",
  "chaos intensity=5 crash partition",
];

interface Thing {
  readonly x: number;
  readonly y: number;
  readonly name: string;
}

/** The controls that can be clicked now and are not covered by anything. */
function pressable(page: Page): Promise<Thing[]> {
  return page.evaluate(() => {
    const found: Thing[] = [];
    const look = (root: Document | ShadowRoot): void => {
      for (const element of root.querySelectorAll("*")) {
        if (element.shadowRoot) look(element.shadowRoot);
        if (!element.matches("button:enabled,[role^=menuitem],[role=tab],summary,select,.target"))
          continue;
        const { left, top, width, height } = element.getBoundingClientRect();
        const [x, y] = [left + width / 2, top + height / 2];
        if (width > 1 && element.contains(root.elementFromPoint(x, y)))
          found.push({ x, y, name: (element.textContent || element.tagName).trim().slice(0, 40) });
      }
    };
    look(document);
    return found;
  });
}

/** Performs a random action, and returns its description. */
async function act(page: Page, roll: (below: number) => number): Promise<string> {
  const pick = (all: readonly string[]): string => all[roll(all.length)] ?? "";
  const player = page.locator("happens-before").first();
  switch (roll(9)) {
    case 0: {
      const key = pick(KEYS);
      await page.keyboard.press(key);
      return `key ${key}`;
    }
    case 1: {
      const { width, height } = page.viewportSize() ?? WIDE;
      const [x0, y0, x1, y1] = [roll(width), roll(height), roll(width), roll(height)];
      await page.mouse.move(x0, y0);
      await page.mouse.down();
      await page.mouse.move(x1, y1, { steps: 4 });
      await page.mouse.up();
      return `drag ${x0},${y0} to ${x1},${y1}`;
    }
    case 2: {
      const timeUs = roll(4_000_000);
      await player.evaluate((element: Player, instant) => void (element.time = instant), timeUs);
      return `to ${timeUs} µs`;
    }
    case 3: {
      const line = pick(LINES);
      await player.evaluate((element: Player, more) => {
        element.scenario = `${element.scenario.trimEnd()}\n${more}\n`;
      }, line);
      return `line ${line}`;
    }
    default: {
      const things = await pressable(page);
      const thing = things[roll(Math.max(1, things.length))];
      if (thing === undefined) return "nothing to press";
      await page.mouse.click(thing.x, thing.y);
      return `press ${thing.name}`;
    }
  }
}

/** Pauses the run and reads it. Runs in the page. */
function readRun(element: Player) {
  element.pause();
  // Seek to a whole µs, because the cursor may be between two events with the same time.
  element.time = Math.floor(element.time);
  const { scenario, time, digest } = element;
  const isLoading = Boolean(element.shadowRoot?.querySelector('.stage[aria-busy="true"]'));
  return { scenario, time, digest, isLoading };
}

/** The digest that the page shows, and the digest of a fresh run of its scenario. */
async function digests(page: Page, Engine: Awaited<ReturnType<typeof loadEngine>>) {
  const player = page.locator("happens-before").first();
  let shown = await player.evaluate(readRun);
  // Another protocol may need another engine, and a link can start that load at any moment.
  while (shown.isLoading) {
    await expect(page.locator('.stage[aria-busy="true"]')).toHaveCount(0);
    shown = await player.evaluate(readRun);
  }
  try {
    const engine = new Engine(shown.scenario);
    engine.seek(shown.time);
    const digest = engine.digest();
    engine.free();
    return { ...shown, digest: [shown.digest, digest] };
  } catch {
    return undefined; // The scenario is being edited and does not parse.
  }
}

async function handle(page: Page, seed: number): Promise<void> {
  const roll = dice(seed);
  const done: string[] = [];
  const wrong: string[] = [];
  page.on("pageerror", (error) => wrong.push(error.stack ?? error.message));
  page.on("dialog", (dialog) => void dialog.dismiss());
  await page.setViewportSize(roll(3) === 0 ? PHONE : WIDE);
  const { name } = CATALOGUE[roll(CATALOGUE.length)] ?? { name: "" };
  await openPage(page, roll(2) === 0 ? "./" : `./#${name}`);
  const Engine = await loadEngine();
  for (let deed = 1; deed <= ACTIONS && wrong.length === 0; deed += 1) {
    done.push(await act(page, roll));
    if (deed % COMPARE_EVERY > 0) continue;
    const { digest: [shown, own] = [], ...of } = (await digests(page, Engine)) ?? {};
    if (shown !== own) wrong.push(`${shown} is on stage, not ${own}: ${JSON.stringify(of)}`);
  }
  expect(wrong, `seed ${seed} on ${name}: ${done.join("; ")}`).toEqual([]);
}

for (let seed = FIRST_SEED + 1; seed <= FIRST_SEED + SEEDS; seed += 1)
  test(`random input never breaks the page, seed ${seed}`, async ({ page }) => handle(page, seed));

test(`random input never breaks the page, more seeds after ${FIRST_SEED + SEEDS} @long`, async ({
  browser,
  baseURL,
}) => {
  test.setTimeout(1_800_000);
  for (let seed = FIRST_SEED + SEEDS + 1; seed <= FIRST_SEED + LONG_SEEDS; seed += 1) {
    const context = await browser.newContext({ baseURL: baseURL ?? "", serviceWorkers: "block" });
    await handle(await context.newPage(), seed);
    await context.close();
  }
});

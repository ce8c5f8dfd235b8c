// The page's canvases must match the exported SVG, ignoring text. Fewer than 1 in 200 pixels may
// differ. So that a nearly empty picture cannot pass trivially, almost every drawn pixel in one
// must also have a drawn pixel next to it in the other.
import type { Page } from "@playwright/test";
import { chooseFromMore, openPage, type Player, variants } from "./player.js";
import { expect, test } from "./test.js";

/** The part of the engine that these tests call directly. */
interface Asked extends Player {
  readonly session: { read<T>(question: (engine: EngineAsked) => T): T | undefined };
  seek(timeUs: number): void;
}
interface EngineAsked {
  still_for(theme: string, lines: number, width: number, height: number): string;
  diagram(width: number, height: number, from: number, perPx: number, theme: string): string;
  describe(): { median_flight: number };
}

/** Runs with many kinds of faults, at times when many messages are in flight. */
const MOMENTS: [name: string, timeUs: number][] = [
  ["leader-dies", 560_000],
  ["leader-dies", 1_730_000],
  ["forgotten-vote", 905_000],
  ["last-messenger", 120_000],
  ["split-brain", 1_500_000],
  ["chosen-again", 330_000],
];

/** A figure draws its messages itself. With 11 nodes, these have them on the canvas. */
const CANVAS_MOMENTS: [name: string, timeUs: number][] = [
  ["leader-dies", 560_000],
  ["leader-dies", 1_730_000],
  ["forgotten-vote", 905_000],
];

/** Compares a canvas with an SVG that is rasterised at the same size. */
async function expectSame(page: Page, canvas: string, svg: string): Promise<void> {
  const { differ, alone } = await page.locator(canvas).evaluate(async (painted, file) => {
    if (!(painted instanceof HTMLCanvasElement)) throw new Error("This is no canvas.");
    const { width, height } = painted;
    const pixels = (image: CanvasImageSource): Uint8ClampedArray => {
      const cx = new OffscreenCanvas(width, height).getContext("2d");
      if (cx === null) throw new Error("There is no canvas to compare on.");
      cx.fillStyle = "#FFFFFF";
      cx.fillRect(0, 0, width, height);
      cx.drawImage(image, 0, 0, width, height);
      return cx.getImageData(0, 0, width, height).data;
    };
    const image = new Image();
    image.src = `data:image/svg+xml,${encodeURIComponent(file)}`;
    await image.decode();
    const [a, b] = [pixels(painted), pixels(image)];
    const count = width * height;
    /** 1 for each pixel that is not background. */
    const inkOf = (of: Uint8ClampedArray): Uint8Array =>
      Uint8Array.from({ length: count }, (_, k) =>
        Math.min(...of.subarray(4 * k, 4 * k + 3)) < 215 ? 1 : 0,
      );
    /** The two renderers round differently, so an adjacent pixel counts as a match. */
    const hasNear = (ink: Uint8Array, k: number): boolean =>
      [-1, 0, 1].some((down) => [-1, 0, 1].some((right) => ink[k + down * width + right] === 1));
    const sums = { differ: 0, ink: 0, alone: 0 };
    for (let o = 0; o < a.length; o += 4) {
      const away = (k: number): number => Math.abs((a[o + k] ?? 0) - (b[o + k] ?? 0));
      if (Math.max(away(0), away(1), away(2)) > 40) sums.differ += 1;
    }
    const compare = (one: Uint8Array, other: Uint8Array): void => {
      for (const [k, ink] of one.entries()) {
        sums.ink += ink;
        if (ink === 1 && !hasNear(other, k)) sums.alone += 1;
      }
    };
    compare(inkOf(a), inkOf(b));
    compare(inkOf(b), inkOf(a));
    if (sums.ink < 200) throw new Error("There is nothing in the picture.");
    return { differ: sums.differ / count, alone: sums.alone / sums.ink };
  }, svg);
  expect(differ).toBeLessThan(0.005);
  expect(alone).toBeLessThan(0.02);
}

/**
 * Extracts part of an SVG as its own picture, without text. It runs in the page, which can parse
 * SVG.
 */
const partOf = (page: Page, file: string, part: { keys?: string[]; skip?: number }) =>
  page.evaluate(
    ([text, { keys, skip = 0 }]) => {
      const svg = new DOMParser().parseFromString(text, "image/svg+xml").documentElement;
      for (const words of svg.querySelectorAll("text")) words.remove();
      if (keys) {
        // The ring is inside a group that shifts it below the caption.
        const ring = svg.querySelector("g[transform]");
        const kept = [...(ring?.children ?? [])].filter((group) =>
          keys.includes(group.getAttribute("data-key") ?? ""),
        );
        const style = svg.querySelector("style");
        svg.replaceChildren(...(style ? [style] : []), ...kept);
      } else {
        const [, , width = 0, height = 0] = (svg.getAttribute("viewBox") ?? "")
          .split(" ")
          .map(Number);
        svg.setAttribute("viewBox", `0 ${height - skip} ${width} ${skip}`);
        svg.setAttribute("height", String(skip));
      }
      return new XMLSerializer().serializeToString(svg);
    },
    [file, part] as const,
  );

/** Opens a run paused at a given time, with text drawing disabled on all canvases. */
async function openAt(page: Page, name: string, timeUs: number) {
  await page.addInitScript(() => {
    CanvasRenderingContext2D.prototype.fillText = () => undefined;
    CanvasRenderingContext2D.prototype.strokeText = () => undefined;
  });
  await page.emulateMedia({ colorScheme: "light" });
  await openPage(page, `./#${name}`);
  await page.locator("happens-before").evaluate((element: Asked, time) => {
    element.pause();
    element.seek(time);
  }, timeUs);
}

for (const [name, timeUs] of variants(CANVAS_MOMENTS)) {
  test(`${name} at ${timeUs / 1000} ms: messages and timers`, async ({ page }) => {
    await openAt(page, name, 0);
    await page.locator("happens-before").evaluate((element: Asked) => {
      element.scenario = element.scenario.replace("nodes 5", "nodes 11");
    });
    await expect(page.locator("[data-node=n11]")).toBeVisible();
    await page.locator("happens-before").evaluate((element: Asked, time) => {
      element.pause();
      element.seek(time);
    }, timeUs);
    const room = (await page.locator(".picture").boundingBox()) ?? { width: 0, height: 0 };
    const file = await page
      .locator("happens-before")
      .evaluate(
        (element: Asked, { width, height }) =>
          element.session.read((engine) => engine.still_for("light", 0, width, height)),
        room,
      );
    const size = await page.locator("svg.ring").first().getAttribute("viewBox");
    const moving = await partOf(page, file ?? "", { keys: ["timers", "messages"] });
    const [, , width, height] = (size ?? "").split(" ");
    const svg = moving
      .replace(/viewBox="[^"]*"/, `viewBox="0 0 ${width} ${height}"`)
      .replace(/ width="[^"]*"/, ` width="${width}"`)
      .replace(/ height="[^"]*"/, ` height="${height}"`);
    await expectSame(page, "canvas.moving", svg);
  });
}

for (const [name, timeUs] of variants(MOMENTS)) {
  test(`${name} at ${timeUs / 1000} ms: the space-time diagram`, async ({ page }) => {
    await openAt(page, name, timeUs);
    await chooseFromMore(page, "View: Space-time");
    const canvas = page.getByRole("application", { name: "Space-time diagram" });
    const { width, height } = (await canvas.boundingBox()) ?? { width: 0, height: 0 };
    const file = await page.locator("happens-before").evaluate(
      (element: Asked, [wide, high]) =>
        element.session.read((engine) => {
          // The diagram's initial scale: a median message delay is 96 px, and the cursor is at 80%.
          const perPx = Math.max(1, engine.describe().median_flight / 96);
          // Opening the menu may have moved the run to the end of its millisecond.
          const from = Math.max(0, element.time - 0.8 * (wide - 90) * perPx);
          return engine.diagram(wide, high, from, perPx, "light");
        }),
      [width, height] as const,
    );
    const svg = await partOf(page, file ?? "", { skip: height });
    await expectSame(page, ".spacetime-field canvas", svg);
  });
}

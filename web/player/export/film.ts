// A span of the run as a GIF. Each frame is the picture of an instant, at a fixed pace: what is
// shown does not hang on how fast this machine draws.

import * as texts from "#texts";
import { applyPalette, GIFEncoder, quantize } from "gifenc";
import type { Beat } from "../../engine/interface.js";
import { readingMs } from "../../engine/narrator.js";
import type { Camera, Appearance } from "./image.js";
import { painted } from "./image.js";

/** On screen, ms; a GIF counts in hundredths of a second. */
const FRAME_MS = 80;
/** The last frame stands a while before it begins anew. */
const LAST_MS = 1500;
/** The page's own time between two frames, ms. */
const REST_MS = 8;
const COLOURS = 256;
/** More would be a file that nobody sends. */
export const MOST_FRAMES = 250;

/** Instants of a film, virtual µs: from the first to the last, at this pace. */
export function framesOf(fromUs: number, toUs: number, paceUs: number): number[] {
  const stepUs = (paceUs * FRAME_MS) / 1000;
  const count = Math.floor((toUs - fromUs) / stepUs + 1e-9) + 1;
  return Array.from({ length: Math.max(1, count) }, (_, k) => Math.round(fromUs + k * stepUs));
}

/** How long so many frames are on screen, s. */
export function lengthOf(frames: number): number {
  return (frames * FRAME_MS) / 1000;
}

/** One picture of a film and how long it stays, ms. */
export interface Shot {
  readonly timeUs: number;
  readonly delayMs: number;
}

/** The frames with one more for each caption that falls between them. The last frame of each
 * caption stays until the caption has been up long enough to read. */
export function shotsOf(
  frames: readonly number[],
  captions: readonly Pick<Beat, "time" | "text">[],
): Shot[] {
  const [from = 0] = frames;
  const to = frames.at(-1) ?? from;
  const due = captions.map(({ time }) => time).filter((time) => time > from && time < to);
  const times = [...new Set([...frames, ...due])].toSorted((a, b) => a - b);
  const captionAt = (timeUs: number) => captions.findLast(({ time }) => time <= timeUs);
  let shownMs = 0;
  return times.map((timeUs, place) => {
    const [caption, nextUs] = [captionAt(timeUs), times[place + 1]];
    if (nextUs !== undefined && captionAt(nextUs) === caption) {
      shownMs += FRAME_MS;
      return { timeUs, delayMs: FRAME_MS };
    }
    const unreadMs = caption ? readingMs(caption.text) - shownMs : 0;
    shownMs = 0;
    return { timeUs, delayMs: Math.max(nextUs === undefined ? LAST_MS : FRAME_MS, unreadMs) };
  });
}

/** A film, as it is made. */
export class Film {
  /** Frames that are done. */
  done = 0;
  #stopped = false;

  constructor(readonly frames: readonly number[]) {}

  /** Ends it before its end. */
  stop(): void {
    this.#stopped = true;
  }

  /** Makes it; nothing when it was stopped. `progress` is told after each frame. */
  async make(
    camera: Camera,
    appearance: Appearance,
    progress: () => void,
  ): Promise<Blob | undefined> {
    const canvas = document.createElement("canvas");
    const gif = GIFEncoder();
    const captions = camera.captions(this.frames.at(-1) ?? 0);
    for (const { timeUs, delayMs } of shotsOf(this.frames, captions)) {
      await painted(camera.still(timeUs, appearance, "stage", 2), 1, canvas);
      if (this.#stopped) return undefined;
      this.#write(gif, canvas, delayMs);
      if (this.frames.includes(timeUs)) this.done += 1;
      progress();
      // The page draws and listens between two frames: "Stop" is heard.
      await new Promise((resolve) => {
        setTimeout(resolve, REST_MS);
      });
    }
    gif.finish();
    return new Blob([gif.bytes()], { type: "image/gif" });
  }

  #write(gif: ReturnType<typeof GIFEncoder>, canvas: HTMLCanvasElement, delayMs: number): void {
    const { width, height } = canvas;
    const pixels = canvas.getContext("2d")?.getImageData(0, 0, width, height).data;
    if (pixels === undefined) throw new Error(texts.noCanvas);
    const palette = quantize(pixels, COLOURS);
    gif.writeFrame(applyPalette(pixels, palette), width, height, {
      palette,
      delay: delayMs,
    });
  }
}

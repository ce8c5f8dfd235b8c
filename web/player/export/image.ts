// The picture of an instant as a file of its own, as the core draws it: SVG in the style of the
// page, and PNG made from it.

import * as texts from "#texts";
import { guarded } from "../../engine/engine.js";
import type { Beat, Engine, EngineClass } from "../../engine/interface.js";
import { applyPlaces } from "../../engine/places.js";
import type { Moved } from "../../engine/places.js";

const PNG_SCALE = 2;

/** How pictures are dressed. */
export interface Appearance {
  readonly theme: "light" | "dark";
  /** Declarations of fonts, with the fonts in them: an image may fetch none. */
  readonly fonts: string;
  readonly sans: string;
  readonly mono: string;
}

/** What is drawn. */
export type Drawn = "stage" | "spacetime";

/** Draws any instant of one text. It plays the text itself; the run on stage stays where it is. */
export class Camera {
  readonly #engine: Engine;

  constructor(engineClass: EngineClass, text: string, places: Moved) {
    this.#engine = guarded(() => new engineClass(text));
    guarded(() => applyPlaces(this.#engine, places));
  }

  /** The picture of an instant. Those of a film leave room for a second line of the caption, so
   * that all are of one height. */
  still(timeUs: number, appearance: Appearance, drawn: Drawn = "stage", lines = 1): SVGSVGElement {
    const file = guarded(() => {
      this.#engine.seek(timeUs);
      return this.#engine.still(drawn, appearance.theme, lines);
    });
    const parsed = new DOMParser().parseFromString(file, "image/svg+xml").documentElement;
    if (!(parsed instanceof SVGSVGElement)) throw new Error(texts.noPicture);
    const svg = document.adoptNode(parsed);
    svg.style.setProperty("--hb-font", appearance.sans);
    svg.style.setProperty("--hb-mono", appearance.mono);
    svg.querySelector("style")?.prepend(appearance.fonts);
    return svg;
  }

  /** The captions that have fallen due by an instant. */
  captions(timeUs: number): Beat[] {
    return guarded(() => {
      this.#engine.seek(timeUs);
      return this.#engine.beats().spoken;
    });
  }

  /** Ends it. */
  dispose(): void {
    this.#engine.free();
  }
}

/** The file of a picture. */
export function svgFile(svg: SVGSVGElement): Blob {
  return new Blob([new XMLSerializer().serializeToString(svg)], { type: "image/svg+xml" });
}

/** Paints a picture on a canvas, as large as it is times `scale`. */
export async function painted(
  svg: SVGSVGElement,
  scale: number,
  canvas = document.createElement("canvas"),
): Promise<HTMLCanvasElement> {
  const image = new Image();
  const address = URL.createObjectURL(svgFile(svg));
  try {
    image.src = address;
    await image.decode();
    canvas.width = Math.round(Number(svg.getAttribute("width")) * scale);
    canvas.height = Math.round(Number(svg.getAttribute("height")) * scale);
    const context = canvas.getContext("2d", { willReadFrequently: true });
    if (!context) throw new Error(texts.noCanvas);
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
  } finally {
    URL.revokeObjectURL(address);
  }
  return canvas;
}

/** A picture as PNG, at twice its size. */
export async function pngFile(svg: SVGSVGElement): Promise<Blob> {
  const canvas = await painted(svg, PNG_SCALE);
  const file = await new Promise<Blob | null>((resolve) => {
    canvas.toBlob(resolve, "image/png");
  });
  if (file === null) throw new Error(texts.noPng);
  return file;
}

// Computes under Node the drawings that the page would show for a scenario.
import { loadEngine } from "../scripts/lib/engine.mjs";
import type { Beats } from "../web/engine/interface.js";
import { NEAR } from "../web/player/views/stage/distance.js";
import { fitPicture, hasFigure, isServiceMap, type Size } from "../web/player/views/stage/fit.js";

export interface Drawing {
  /** The scenario, time and size, for failure messages. */
  readonly place: string;
  readonly markup: string;
  readonly size: Size;
  /** It is the ring and log table, which has a fixed size and shortens long values on purpose. */
  readonly isLogs: boolean;
  /** It is a figure that does not fit its container. */
  readonly overflows?: boolean;
}

const Engine = await loadEngine();

/** The drawings of a scenario at each of its captions. */
export function drawingsOf(name: string, text: string, rooms: readonly Size[]): Drawing[] {
  const engine = new Engine(text);
  engine.seek(engine.length());
  const { spoken }: Beats = engine.beats();
  const drawings: Drawing[] = [];
  for (const timeUs of new Set(spoken.map(({ time }) => time))) {
    engine.seek(timeUs);
    for (const room of rooms) {
      const { picture, scrolls, isWide } = fitPicture(engine, room, NEAR);
      const place = `${name} at ${timeUs} µs, ${room.width} × ${room.height}`;
      const isLogs = picture.diagram === undefined;
      // On a phone, a design's plots are below the fold.
      const mayScroll = isServiceMap(picture) && !isWide;
      // The steps of an unforeseen violation may be below the fold, as long as the figure is in view.
      const [, , right = 0, bottom = 0] = picture.diagram?.area ?? [];
      const isFigureInView = right <= room.width && bottom <= room.height;
      const overflows = scrolls && hasFigure(picture) && !mayScroll && !isFigureInView;
      for (const part of ["ring", "rack"] as const) {
        const groups = picture.groups.filter(({ drawing }) => drawing === part);
        // Only text is measured, and paths are most of the markup.
        const markup = groups.map(({ svg }) => svg.replaceAll(/<path [^>]*\/>/g, "")).join("");
        const size = picture[part];
        if (markup !== "") drawings.push({ place, markup, size, isLogs, overflows });
      }
    }
  }
  engine.free();
  return drawings;
}

// The stage of a tag: ring and logs beside each other where there is room, else the one or the
// other. Everything is drawn by what the page draws with.

import * as texts from "#texts";
import SIGNS from "../generated/signs.json";
import { NEAR } from "../player/stage/distance.js";
import type { Session } from "../engine/session.js";
import { Stage } from "../player/stage/stage.js";
import { find } from "./find.js";

/** From this width on there is room for ring and logs. */
const ROOM_FOR_BOTH_PX = 520;
const LARGEST_SCALE = 1.4;
const SMALLEST_SCALE = 0.5;

/** What stands in the box. */
export const stageMarkup = (): string =>
  `<div class="ring-box"><svg class="ring hb-picture" role="group" aria-label="${texts.cluster}"></svg><canvas aria-hidden="true"></canvas></div><div class="rack-box"><svg class="rack hb-picture" role="img" aria-label="${texts.logsOfAllNodes}"></svg></div>`;

/** The stage in its box. */
export class StagePane {
  readonly #box: HTMLElement;
  readonly stage: Stage;
  #session: Session | undefined;
  #fits = "";

  /** `box` holds the drawings; `probe` is an element that nobody sees. */
  constructor(box: HTMLElement, probe: HTMLElement) {
    this.#box = box;
    this.stage = new Stage(
      {
        box,
        ring: find(box, ".ring", SVGSVGElement),
        rack: find(box, ".rack", SVGSVGElement),
        canvas: find(box, "canvas", HTMLCanvasElement),
        probe,
      },
      SIGNS,
    );
  }

  /** What has changed since the last time; returns what is new to say of nodes. */
  refresh(session: Session): string[] {
    if (session !== this.#session) this.#reset(session);
    const groups = session.read((engine) => engine.changed_groups()) ?? [];
    if (session.read((engine) => engine.rearranged())) this.#movePicture(session);
    else this.stage.update(groups);
    this.#takeFrame(session);
    // What stands in the logs is nothing that a node becomes.
    return groups.filter(({ drawing }) => drawing === "ring").flatMap(({ label }) => label || []);
  }

  /** Time was moved: nothing that was lost stays. */
  forget(): void {
    this.stage.forget();
  }

  readTheme(): void {
    this.stage.readTheme();
  }

  draw(session: Session, reduced: boolean): void {
    const { now, paceUs, moves } = session.clock;
    this.stage.draw({ now, paceUs, moves, busy: false, reduced, hovered: 0 });
  }

  /** Fits the drawings to the room there is. */
  layout(): void {
    const { clientWidth: width, clientHeight: height } = this.#box;
    const picture = this.stage.picture;
    if (picture === undefined || width === 0 || height === 0) return;
    const both = width >= ROOM_FOR_BOTH_PX;
    this.#box.classList.toggle("both", both);
    const { ring, rack } = picture;
    const wanted = both
      ? { width: ring.width + rack.width, height: Math.max(ring.height, rack.height) }
      : ring;
    const fits = Math.min(width / wanted.width, height / wanted.height, LARGEST_SCALE);
    const scale = Math.max(SMALLEST_SCALE, fits);
    const now = `${scale} ${both}`;
    if (now === this.#fits) return;
    this.#fits = now;
    this.stage.resize(scale, NEAR);
  }

  #reset(session: Session): void {
    const picture = session.read((engine) => engine.picture("phone"));
    if (picture === undefined) return;
    this.#session = session;
    this.#fits = "";
    this.stage.setPicture(picture);
    this.layout();
  }

  #movePicture(session: Session): void {
    const picture = session.read((engine) => engine.picture("phone"));
    if (picture && this.stage.movePicture(picture)) this.layout();
  }

  #takeFrame(session: Session): void {
    const frame = session.read((engine) => engine.frame());
    if (frame) this.stage.take(frame.slice());
  }
}

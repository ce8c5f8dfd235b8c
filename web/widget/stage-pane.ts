// The stage of a tag, drawn by the same code as the page's. The log table is left out where it has no
// room beside the ring. A diagram always keeps its panels.

import * as texts from "#texts";
import SIGNS from "../generated/signs.json";
import { NEAR } from "../player/stage/distance.js";
import type { Session } from "../engine/session.js";
import { fitDiagram, WIDE_STAGE_PX } from "../player/stage/fit.js";
import type { Fit } from "../player/stage/fit.js";
import { nodeLabels, Stage } from "../player/stage/stage.js";
import { find } from "./find.js";

/** From this width on there is room for ring and logs. */
const ROOM_FOR_BOTH_PX = 520;
const LARGEST_SCALE = 1.4;
const SMALLEST_SCALE = 0.5;
/** The tag does not grow beyond this for a diagram; taller ones scroll. */
const TALLEST_PX = 600;
/** Panels get taller as the run goes on, so the tag leaves room for that. */
const SPARE_PX = 40;

/** What stands in the box. */
export const stageMarkup = (): string =>
  `<div class="ring-box"><svg class="ring hb-picture" role="group" aria-label="${texts.cluster}"></svg><canvas aria-hidden="true"></canvas></div><div class="rack-box"><svg class="rack hb-picture" role="img" aria-label="${texts.logsOfAllNodes}"></svg></div>`;

/** The stage in its box. */
export class StagePane {
  readonly #box: HTMLElement;
  readonly stage: Stage;
  #session: Session | undefined;
  #fits = "";
  #shape = "phone";
  /** The arrangement that `wantedPx` was chosen for. */
  #arrangement = "";
  /** The height that a diagram asks for, or 0. It stays the same while the run plays. */
  wantedPx = 0;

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
    return nodeLabels(groups);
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
    const { offsetWidth: width, clientHeight: height } = this.#box;
    if (width === 0 || height === 0) return;
    this.#chooseShape(width);
    const picture = this.stage.picture;
    if (picture === undefined) return;
    const fit = picture.diagram && fitDiagram(picture, { width, height }, LARGEST_SCALE, NEAR);
    const both = fit === undefined && width >= ROOM_FOR_BOTH_PX;
    this.#box.classList.toggle("both", both);
    this.#arrange(fit);
    const { ring, rack } = picture;
    const wanted = both
      ? { width: ring.width + rack.width, height: Math.max(ring.height, rack.height) }
      : ring;
    const fits = Math.min(width / wanted.width, height / wanted.height, LARGEST_SCALE);
    const scale = Math.max(SMALLEST_SCALE, fit?.scale ?? fits);
    const now = `${scale} ${both}`;
    if (now === this.#fits) return;
    this.#fits = now;
    this.stage.resize(scale, NEAR);
  }

  /** Only a diagram has the wide shape here. */
  #chooseShape(width: number): void {
    const shape = this.stage.picture?.diagram && width >= WIDE_STAGE_PX ? "wide" : "phone";
    const session = this.#session;
    if (shape === this.#shape || session === undefined) return;
    const picture = session.read((engine) => engine.picture(shape));
    if (picture === undefined) return;
    this.#shape = shape;
    this.#fits = "";
    this.stage.setPicture(picture);
    this.#takeFrame(session);
  }

  #arrange(fit: Fit | undefined): void {
    this.stage.arrange(fit);
    this.#box.classList.toggle("diagram", fit !== undefined);
    find(this.#box, ".rack", SVGSVGElement).ariaLabel = fit ? texts.panels : texts.logsOfAllNodes;
    // The keyboard needs a tab stop to scroll.
    if (fit?.scrolls) this.#box.tabIndex = 0;
    else this.#box.removeAttribute("tabindex");
    const arrangement = `${this.#shape} ${fit?.isSideBySide}`;
    if (arrangement === this.#arrangement) return;
    this.#arrangement = arrangement;
    const spare = this.#shape === "wide" ? 0 : SPARE_PX;
    this.wantedPx = fit ? Math.min(fit.height + spare, TALLEST_PX) : 0;
  }

  #reset(session: Session): void {
    const picture = session.read((engine) => engine.picture("phone"));
    if (picture === undefined) return;
    this.#session = session;
    this.#shape = "phone";
    this.#arrangement = "";
    this.#fits = "";
    this.stage.setPicture(picture);
    this.layout();
  }

  #movePicture(session: Session): void {
    const picture = session.read((engine) => engine.picture(this.#shape));
    if (picture && this.stage.movePicture(picture)) this.layout();
  }

  #takeFrame(session: Session): void {
    const frame = session.read((engine) => engine.frame());
    if (frame) this.stage.take(frame.slice());
  }
}

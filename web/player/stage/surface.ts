// Sizes, updates and draws the stage and the timeline of one player. It never requests a frame by
// itself.

import SIGNS from "../../generated/signs.json";
import type { FlagView, Picture } from "../../engine/interface.js";
import { FAR, NEAR } from "./distance.js";
import type { Distance } from "./distance.js";
import type { Point } from "../../shared/geometry.js";
import { applyPlaces, shareOf } from "../../engine/places.js";
import type { Moved } from "../../engine/places.js";
import type { Session } from "../../engine/session.js";
import { fitDiagram, WIDE_STAGE_PX } from "./fit.js";
import type { Room } from "./fit.js";
import { LiveStage } from "./live-stage.js";
import { nodeLabels } from "./stage.js";
import { Timeline } from "../timeline/timeline.js";

const BETWEEN_DRAWINGS_PX = 8;
const LARGEST_SCALE = 1.6;
const SMALLEST_SCALE = 0.5;
/** A run beside another cannot scroll by itself, so it is at least as tall as its diagram at this
 * scale. */
const TWIN_SCALE = 0.8;

/** The attribute of a player in projector mode. */
export const PROJECTOR = "data-talk";

/** What a draw depends on besides the session. */
export interface Drawing {
  readonly reduced: boolean;
  /** When the two runs of a comparison diverge, in virtual µs. */
  readonly partingUs: number | undefined;
  /** The id of the message under the pointer, or 0. */
  readonly hovered: number;
  /** The message that is being dragged, and its position. */
  readonly held: { readonly id: number; readonly at: Point } | undefined;
  /** Whether the stage is visible. */
  readonly stage: boolean;
  /** The violation was a goal, so the timeline does not mark it in red. */
  readonly isViolationWanted: boolean;
  /** The frame is short of time, so whatever can wait for the next one should. */
  readonly busy: boolean;
}

export class Surface {
  readonly stage: LiveStage;
  readonly timeline: Timeline;
  readonly ringBox: HTMLElement;
  readonly #root: ShadowRoot;
  readonly #host: HTMLElement;
  readonly #box: HTMLElement;
  readonly #line: HTMLElement;
  #drawn = { scale: 0, shape: "", distance: NEAR };
  #moved = new Map<string, Point>();

  constructor(root: ShadowRoot, host: HTMLElement) {
    this.#root = root;
    this.#host = host;
    this.#box = this.#find(".picture", HTMLElement);
    this.#line = this.#find(".timeline", HTMLElement);
    this.ringBox = this.#find(".ring-box", HTMLElement);
    this.stage = new LiveStage(
      {
        box: this.#box,
        ring: this.#find(".ring", SVGSVGElement),
        rack: this.#find(".rack", SVGSVGElement),
        canvas: this.#find(".moving", HTMLCanvasElement),
        probe: this.#find(".probe", HTMLElement),
      },
      SIGNS,
    );
    this.timeline = new Timeline(this.#find(".timeline canvas", HTMLCanvasElement));
  }

  /** Elements whose size decides the layout. */
  get sized(): readonly HTMLElement[] {
    return [this.#box, this.#line];
  }

  /** The nodes that the user has moved, with their positions. */
  get moved(): Moved {
    return this.#moved;
  }

  /** Moves these nodes, and puts all others back. Links, messages and partitions move with them. */
  place(session: Session, moved: Moved): void {
    this.#moved = new Map(moved);
    session.read((engine) => applyPlaces(engine, moved));
    this.#movePicture(session);
    this.#takeFrame(session);
  }

  /** Moves one node to a point in the picture. */
  placeNode(session: Session, name: string, to: Point): void {
    const ring = this.stage.picture?.ring;
    if (ring) this.place(session, new Map(this.#moved).set(name, shareOf(to, ring)));
  }

  /** Starts from scratch for another run. */
  reset(session: Session, moved: Moved): void {
    this.#moved = new Map(moved);
    this.#drawn = { scale: 0, shape: "", distance: NEAR };
    this.timeline.reset(session.read((engine) => engine.describe().nodes) ?? []);
    this.layout(session);
  }

  /** Fits the stage and the timeline to the available space. */
  layout(session: Session | undefined): void {
    this.timeline.resize(this.#line.clientWidth, this.#line.clientHeight);
    if (session === undefined) return;
    // The outer width, which does not change when a scroll bar appears.
    const width = this.#box.offsetWidth;
    const shape = width >= WIDE_STAGE_PX ? "wide" : "phone";
    if (shape !== this.#drawn.shape) this.#shape(session, shape);
    const picture = this.stage.picture;
    if (picture === undefined) return;
    this.#host.toggleAttribute("data-diagram", picture.diagram !== undefined);
    const room = { width, height: this.#box.clientHeight };
    const from = this.#host.hasAttribute(PROJECTOR) ? FAR : NEAR;
    const largest = from === FAR ? Infinity : LARGEST_SCALE;
    const fit = picture.diagram && fitDiagram(picture, room, largest, from);
    if (fit)
      this.#box
        .closest<HTMLElement>(".frame")
        ?.style.setProperty("--hb-twin-height", `${fit.height * TWIN_SCALE}px`);
    this.stage.arrange(fit);
    const usual = fit?.scale ?? this.#scaleOfLogs(picture, room);
    const beside = fit ? 0 : this.#scaleOfLogsBeside(picture, room);
    this.#box.classList.toggle("logs-beside", beside > usual);
    const scale = Math.min(Math.max(usual, beside), largest);
    this.#resize(Math.max(SMALLEST_SCALE, scale), fit?.distance ?? from);
  }

  /** The scale at which the ring and the log table fill the available space. */
  #scaleOfLogs({ ring, rack }: Picture, room: Room): number {
    const wanted =
      this.#drawn.shape === "wide"
        ? {
            width: ring.width + BETWEEN_DRAWINGS_PX + rack.width,
            height: Math.max(ring.height, rack.height),
          }
        : { width: ring.width, height: ring.height + (this.#paged ? 0 : rack.height) };
    return Math.min(room.width / wanted.width, room.height / wanted.height);
  }

  /** Half of a comparison is narrow but low, so its log table may fit better beside the ring. */
  #scaleOfLogsBeside({ ring, rack }: Picture, room: Room): number {
    const isCompared = this.#host.hasAttribute("twin") || this.#root.querySelector(".fork");
    if (!isCompared || this.#drawn.shape === "wide") return 0;
    const height = Math.max(ring.height, rack.height);
    return Math.min(room.width / (ring.width + rack.width), room.height / height);
  }

  #resize(scale: number, distance: Distance): void {
    if (Math.abs(scale - this.#drawn.scale) < 0.001 && distance === this.#drawn.distance) return;
    this.#drawn = { ...this.#drawn, scale, distance };
    this.stage.resize(scale, distance);
  }

  /** Reads what has changed from the engine, and returns the new labels of nodes. With `mayWait`,
   * the stage may defer its DOM updates to the next frame. */
  refresh(session: Session, mayWait = false): string[] {
    if (this.#drawn.shape === "") this.layout(session);
    const groups = session.read((engine) => engine.changed_groups()) ?? [];
    if (session.read((engine) => engine.rearranged())) this.#movePicture(session);
    else this.stage.update(groups, mayWait);
    this.#takeFrame(session);
    session.read((engine) => this.timeline.take(engine, session.revision));
    return nodeLabels(groups);
  }

  /** Reads the timeline's data that need not be updated in every frame. */
  look(session: Session): void {
    session.read((engine) => this.timeline.takeRest(engine));
    const troubles = session.read((engine) => engine.troubles());
    if (troubles) this.timeline.takeTroubles(troubles);
  }

  /** Draws the instant of the session's clock. */
  draw(session: Session, drawing: Drawing): void {
    const { now, paceUs, moves } = session.clock;
    if (drawing.stage) this.stage.draw({ now, paceUs, moves, ...drawing });
    const known = session.read((engine) => ({
      head: engine.head(),
      end: engine.end(),
      violation: engine.violation(),
    }));
    this.timeline.draw(this.stage.palette, {
      now,
      head: Math.max(now, known?.head ?? 0),
      end: known?.end,
      violation: drawing.isViolationWanted ? undefined : known?.violation,
      partingUs: drawing.partingUs,
      moves,
      busy: drawing.busy,
    });
  }

  /** The flag under the pointer, if there is one. */
  flagAt(event: PointerEvent): FlagView | undefined {
    const box = this.#line.getBoundingClientRect();
    return this.timeline.flagAt(event.clientX - box.left, event.clientY - box.top);
  }

  /** Seeks to the time under the pointer. A press on a flag seeks to exactly that flag. */
  scrub(event: PointerEvent, session: Session): void {
    const pressed = event.type === "pointerdown";
    if (pressed) this.#line.setPointerCapture(event.pointerId);
    const box = this.#line.getBoundingClientRect();
    const x = event.clientX - box.left;
    const flag = pressed ? this.timeline.flagAt(x, event.clientY - box.top) : undefined;
    if (flag) session.seek(flag.time);
    else session.scrub(this.timeline.timeAt(x));
  }

  #movePicture(session: Session): void {
    const picture = session.read((engine) => engine.picture(this.#drawn.shape));
    if (picture && this.stage.movePicture(picture)) this.layout(session);
  }

  #takeFrame(session: Session): void {
    const frame = session.read((engine) => engine.frame());
    if (frame) this.stage.take(frame);
  }

  #shape(session: Session, shape: string): void {
    session.read((engine) => applyPlaces(engine, this.#moved));
    const picture = session.read((engine) => engine.picture(shape));
    if (picture === undefined) return;
    this.stage.setPicture(picture);
    this.#takeFrame(session);
    this.#drawn = { ...this.#drawn, scale: 0, shape };
    this.#host.dataset["shape"] = shape;
  }

  /** On a short phone screen, the log table is a page of its own. */
  get #paged(): boolean {
    return getComputedStyle(this.#box).overflowX === "auto";
  }

  #find<E extends Element>(selector: string, kind: abstract new () => E): E {
    const element = this.#root.querySelector(selector);
    if (!(element instanceof kind)) throw new Error(`The page lacks its ${selector}.`);
    return element;
  }
}

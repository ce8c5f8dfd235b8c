// Keeps the picture and the text of a player up to date with its run, and spreads that work over
// frames. There are three steps, from the most frequent to the least: `draw` paints the current
// instant, `#refresh` fetches changed drawings from the engine, and `read` fetches what is text.

import { readView } from "../../engine/view.js";
import type { View } from "../../engine/view.js";
import { clockText } from "../../shared/format.js";
import type { Surroundings } from "../../shared/surroundings.js";
import { Throttle } from "../../shared/throttle.js";
import type { Fork } from "../features/compare/fork.js";
import type { Controller } from "../session/controller.js";
import type { CurrentRun } from "../session/current-run.js";
import type { Grabber } from "../features/input/grabber.js";
import type { Pointer } from "../features/input/pointer.js";
import type { Goals } from "../features/tasks/goals.js";
import type { Playback } from "../controls/playback.js";
import type { Projector } from "../features/projector/projector.js";
import type { Shell } from "../session/shell.js";
import type { Drawings } from "../views/stage/drawings.js";
import { hasFigure } from "../views/stage/fit.js";
import type { Views } from "../controls/views.js";

const READ_EVERY_MS = 100;
/** Once a frame has taken this long, work that can wait is left to the next one. */
const BUSY_MS = 3;
/** The share of all time that fetching drawings may take. */
const REFRESH_SHARE = 0.15;
/** A figure draws its own messages, so it is fetched in every frame unless that is very slow. */
const FIGURE_REFRESH_SHARE = 0.6;
/** Any change makes the browser paint the whole figure again, which with more nodes takes longer still. */
const FIGURE_NODES_MAX = 200;
/** Text is read after this long even if every frame is busy. */
const READ_OVERDUE_MS = 250;

export interface RenderLoopDeps {
  readonly controller: Controller;
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly surroundings: Surroundings;
  readonly drawings: Drawings;
  readonly playback: Playback;
  readonly views: Views;
  readonly fork: Fork;
  readonly projector: Projector;
  readonly goals: Goals;
  readonly pointer: Pointer;
  readonly grabber: Grabber;
}

export class RenderLoop {
  readonly #deps: RenderLoopDeps;
  readonly #refreshing = new Throttle(REFRESH_SHARE);
  readonly #refreshingFigure = new Throttle(FIGURE_REFRESH_SHARE);
  #isTextStale = false;
  #isPictureStale = false;
  #lastReadMs = 0;
  /** The elements that show the time, as last rendered. */
  #clocks: Iterable<HTMLElement> = [];

  constructor(deps: RenderLoopDeps) {
    this.#deps = deps;
  }

  /** Handles one animation frame; `happened` says whether the run had events since the last one. */
  frame(happened: boolean): void {
    const begun = performance.now();
    if (happened) {
      this.#isTextStale = true;
      this.#isPictureStale = true;
    }
    // In a large cluster, fetching the changes and drawing them take a frame each.
    const { stage } = this.#deps.drawings;
    const late = stage?.catchUp() ?? false;
    const picture = stage?.picture;
    const isSmallFigure = picture && hasFigure(picture) && picture.nodes.length <= FIGURE_NODES_MAX;
    const refreshing = isSmallFigure ? this.#refreshingFigure : this.#refreshing;
    if (!late && this.#isPictureStale && refreshing.due) refreshing.do(() => this.#refresh(true));
    const busy = late || performance.now() - begun > BUSY_MS;
    if (begun - this.#lastReadMs >= (busy ? READ_OVERDUE_MS : READ_EVERY_MS)) {
      this.#lastReadMs = begun;
      if (this.#isTextStale) {
        this.read();
        return;
      }
      this.#deps.shell.requestUpdate();
    }
    this.draw(busy);
  }

  /** Does all deferred work. The clock has started or stopped, so no further frame may come. */
  flush(): void {
    this.#deps.drawings.stage?.catchUp();
    if (this.#isPictureStale) this.#refresh();
    this.read();
  }

  /** Shows the instant after a seek, without transitions. */
  jumped(): void {
    const { dataset } = this.#deps.shell.element;
    dataset["still"] = "";
    this.#deps.drawings.stage?.forget();
    this.#refresh();
    this.read();
    this.draw();
    window.requestAnimationFrame(() => {
      window.requestAnimationFrame(() => delete dataset["still"]);
    });
  }

  /** The element has rendered its template. */
  rendered(): void {
    this.#clocks = this.#deps.shell.root.querySelectorAll<HTMLElement>(".clock-value");
    this.#showTime();
  }

  /** Fits the drawings to the player's size. */
  layout(): void {
    const { shell, run, drawings } = this.#deps;
    shell.measure();
    drawings.surface?.layout(run.session);
    this.draw();
    shell.requestUpdate();
  }

  /** Switches between the plain presentation of a lesson and the playground's, if that is a change. */
  present(isPlain: boolean): void {
    const { run, drawings } = this.#deps;
    if (run.session === undefined || run.session.isPlain === isPlain) return;
    drawings.surface?.present(run.session, isPlain);
    this.jumped();
  }

  /** Applies the current colours and the preference for reduced motion. */
  readTheme(): void {
    const { shell, run, drawings, surroundings } = this.#deps;
    run.clock?.setReduced(surroundings.reducedMotion);
    drawings.stage?.readTheme();
    this.draw();
    shell.requestUpdate();
  }

  /** Shows the instant of the player that leads a comparison. Once that player has stopped moving, no
   * further frame will come, so deferred work is done at once. */
  follow(timeUs: number, isMoving: boolean): void {
    this.#moveTo(Math.floor(timeUs));
    if (!isMoving) this.flush();
  }

  /** Reads everything that is shown as text; at most ten times a second while the run plays. */
  read(): void {
    const { shell, run, drawings, playback, views, fork, projector } = this.#deps;
    const { session } = run;
    if (session === undefined) return;
    if (session.empty) {
      run.view = undefined;
      shell.requestUpdate();
      return;
    }
    const before = run.view;
    const read = readView(session, before);
    run.view = read ? this.#deps.goals.withoutOriginalTests(read) : run.view;
    const nodes = run.view?.description.nodes;
    if (before && nodes?.join() !== before.description.nodes.join()) {
      drawings.surface?.reset(session, drawings.places);
      this.#refresh();
    }
    drawings.surface?.look(session);
    views.look();
    fork.compare();
    this.#isTextStale = false;
    this.#lastReadMs = performance.now();
    if (run.view) this.#report(run.view);
    if (run.view && read) run.view = views.lead(run.view);
    // A listener of the reported events may have opened another run.
    // A lesson asks its own questions.
    const mayAsk = shell.lab && !projector.isOn && !shell.element.guide?.isFocused;
    if (run.view && run.session) playback.questions.see(run.view.beats, run.session.clock, mayAsk);
    shell.requestUpdate();
    // A large cluster is slow to paint, and nobody notices one skipped frame.
    if (!run.clock?.moves || !drawings.stage?.crowded) this.draw(true);
  }

  /** Paints the current instant. With `busy`, whatever can wait for the next frame does. */
  draw(busy = false): void {
    const { run, surroundings, drawings, views, fork, pointer, grabber } = this.#deps;
    if (run.session === undefined || drawings.surface === undefined) return;
    fork.follow();
    drawings.surface.draw(run.session, {
      partingUs: fork.partingUs,
      reduced: surroundings.reducedMotion,
      hovered: pointer.hovered,
      held: grabber.held,
      stage: views.mode === "stage",
      busy,
    });
    views.draw();
    // A running clock is updated with the other text, because each change costs a layout.
    if (!run.clock?.moves) this.#showTime();
  }

  #moveTo(timeUs: number): void {
    const { controller } = this.#deps;
    const { session } = controller;
    if (session === undefined || timeUs === Math.floor(session.clock.now)) return;
    if (timeUs < session.clock.now) session.seek(timeUs);
    else if (!controller.ended) {
      session.clock.advanceTo(timeUs);
      // The leading player sets the pace, so captions cannot wait for their reader here.
      session.narrator.reset();
      this.frame(true);
    }
  }

  #refresh(mayWait = false): void {
    const { controller, run, drawings, views } = this.#deps;
    if (run.session === undefined || drawings.surface === undefined) return;
    this.#isPictureStale = false;
    const labels = drawings.surface.refresh(run.session, mayWait);
    views.take();
    controller.reportNodes(labels);
  }

  #report(view: View): void {
    const { controller, goals } = this.#deps;
    for (const news of goals.see(view)) controller.announcer.announce(news);
    controller.report(view);
  }

  /** Writes the time into the dock and the playhead. */
  #showTime(): void {
    const { clock } = this.#deps.run;
    if (clock === undefined) return;
    const now = clockText(clock.now).replace(" s", "");
    for (const element of this.#clocks) {
      if (element.textContent === now) continue;
      element.textContent = now;
      element.style.width = `${now.length}ch`;
    }
  }
}

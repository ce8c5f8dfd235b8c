// Switches between the stage and the space-time view, which show the same run at the same instant.
// The space-time view loads on demand.

import * as texts from "#texts";
import { defaultPace, REAL_TIME } from "../shared/format.js";
import type { CurrentRun } from "./current-run.js";
import type { Dialogs } from "./dialogs/dialogs.js";
import type { Place } from "./dialogs/menus.js";
import type { Toast } from "./dialogs/toast.js";
import { checkClientHistory } from "./history-check.js";
import type { Preview } from "./input/preview.js";
import type { Playback } from "./playback.js";
import type { Shell } from "./shell.js";
import type { SpaceTimeHost, SpaceTimeView } from "./spacetime/view.js";
import type { Drawings } from "./stage/drawings.js";

export type Mode = "stage" | "space-time";

export interface ViewsDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly drawings: Drawings;
  readonly preview: Preview;
  readonly dialogs: Dialogs;
  readonly playback: Playback;
  readonly openNodeMenu: (name: string, at: Place) => void;
}

const names = (): readonly (readonly [Mode, string])[] => [
  ["stage", texts.stage],
  ["space-time", texts.spaceTime],
];

export class Views {
  readonly #deps: ViewsDeps;
  #mode: Mode = "stage";
  /** The mode that was last requested. It differs from `#mode` while the space-time view loads. */
  #wanted: Mode = "stage";
  #spaceTime: SpaceTimeView | undefined;

  constructor(deps: ViewsDeps) {
    this.#deps = deps;
  }

  get mode(): Mode {
    return this.#mode;
  }

  /** The space-time view, while it is shown. */
  get spaceTime(): SpaceTimeView | undefined {
    return this.#mode === "space-time" ? this.#spaceTime : undefined;
  }

  show(mode: Mode): void {
    this.#wanted = mode;
    if (mode === this.#mode) return;
    if (mode === "stage") {
      this.#mode = mode;
      this.#suitPace();
      this.#spaceTime?.close();
      this.#spaceTime = undefined;
      this.#deps.shell.requestUpdate();
      return;
    }
    this.#deps.run.whenOpen(() => void this.#open());
  }

  /** Seeks to the last event of a client operation, and selects it in the space-time view. */
  showOperation(operation: number): void {
    this.#wanted = "space-time";
    this.#deps.run.whenOpen(() => void this.#openOperation(operation));
  }

  /** Closes the open dialog, and selects an event in the space-time view. */
  showEvent(event: number): void {
    this.#deps.dialogs.close();
    this.#wanted = "space-time";
    this.#deps.run.whenOpen(() => void this.#openEvent(event));
  }

  async #openEvent(event: number): Promise<void> {
    if (this.#mode !== "space-time") await this.#open();
    this.take();
    this.spaceTime?.showEvent(event);
  }

  async #openOperation(operation: number): Promise<void> {
    const last = this.#deps.run.session?.read((engine) => engine.events_of(operation))?.at(-1);
    if (last === undefined) return;
    if (this.#mode !== "space-time") await this.#open();
    this.take();
    this.spaceTime?.goTo(last);
    this.take();
  }

  async #open(): Promise<void> {
    const { shell, toast, drawings } = this.#deps;
    try {
      const { SpaceTimeView } = await import("./spacetime/view.js");
      const box = shell.root.querySelector<HTMLElement>(".space-time");
      if (box === null || drawings.timeline === undefined || this.#spaceTime) return;
      if (this.#wanted === "stage") return;
      this.#mode = "space-time";
      this.#suitPace();
      this.#spaceTime = new SpaceTimeView(spaceTimeHost(this.#deps), box, drawings.timeline);
      shell.requestUpdate();
      this.take();
      this.look();
    } catch (error: unknown) {
      console.error("happens-before: could not load the space-time view", error);
      toast.show(texts.spaceTimeNotFetched);
    }
  }

  /** Flows play in real time, but the space-time view shows single messages, which need slow
   * motion. A pace that the user has chosen stays. */
  #suitPace(): void {
    const { clock, view } = this.#deps.run;
    if (clock === undefined || !view?.description.shows_flows) return;
    const slow = defaultPace(view.description.median_flight);
    const [from, to] = this.#mode === "stage" ? [slow, REAL_TIME] : [REAL_TIME, slow];
    if (clock.paceUs === from) this.#deps.playback.setPace(to);
  }

  take(): void {
    this.spaceTime?.take();
  }

  look(): void {
    this.spaceTime?.look();
  }

  draw(): void {
    this.spaceTime?.draw();
  }
}

function spaceTimeHost(deps: ViewsDeps): SpaceTimeHost {
  const { shell, run, drawings, preview, dialogs, playback, openNodeMenu } = deps;
  return {
    root: shell.root,
    stage: drawings.stage,
    get session() {
      return run.session;
    },
    get clock() {
      return run.clock;
    },
    get lab() {
      return shell.lab;
    },
    get phone() {
      return shell.phone;
    },
    get note() {
      return preview.note;
    },
    seek: (timeUs) => playback.seek(timeUs),
    details: {
      openNodeMenu,
      explainEvent: (event) => dialogs.open("event", `${event}`),
      showOperation: (operation) => checkClientHistory(deps, operation),
    },
  };
}

/** The view that is not shown. */
export function otherView(views: Views): { mode: Mode; name: string } {
  const [mode, name] = names()[views.mode === "stage" ? 1 : 0] ?? ["stage", texts.stage];
  return { mode, name };
}

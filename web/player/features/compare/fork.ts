// Opens and closes a second run beside the one on stage.

import * as texts from "#texts";
import { nothing } from "lit";
import { SideBySide } from "./side-by-side.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { Toast } from "../../controls/toast.js";
import type { SidePanel } from "../../controls/side-panel.js";
import type { Playback } from "../../controls/playback.js";
import type { Shell } from "../../session/shell.js";

export interface ForkDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly panel: SidePanel;
  readonly playback: Playback;
}

/** A second run, to compare with the player's own. */
export interface Other {
  readonly title: string;
  readonly text: string;
  /** The words that introduce its events, such as "In the original". */
  readonly within: string;
  /** Makes its scenario from this run's, so that an edit reaches both. A fork's original has none. */
  readonly derive?: (text: string) => string | undefined;
  /** When it was forked, in virtual µs; missing if it differs by protocol or by a bug. */
  readonly forkedUs?: number;
}

/** The second run of one player, if there is one. */
export class Fork {
  readonly #deps: ForkDeps;
  #other: Other | undefined;
  #shown: SideBySide | undefined;
  /** The side panel has made room for the second run, and comes back when that is closed. */
  #hasClosedPanel = false;

  constructor(deps: ForkDeps) {
    this.#deps = deps;
  }

  get other(): Other | undefined {
    return this.#other;
  }

  /** When the two runs diverge, in virtual µs. */
  get partingUs(): number | undefined {
    return this.#shown?.partingUs;
  }

  start(): void {
    const { session, clock } = this.#deps.run;
    if (session === undefined) return;
    if (session.recorded) {
      this.#deps.toast.show(texts.recordingIsReadOnly);
      return;
    }
    clock?.settle();
    const { text, time } = session;
    this.beside({ title: texts.originalRun, within: texts.inTheOriginal, text, forkedUs: time });
  }

  beside(other: Other): void {
    this.#other = other;
    this.#shown = new SideBySide(this.#deps, other, () => this.leave());
    const { shell, panel } = this.#deps;
    this.#hasClosedPanel ||= panel.isOpen && shell.hasRoomForPanel;
    panel.toggle(false);
  }

  /** Closes the second run at the user's request. */
  leave(): void {
    if (this.#hasClosedPanel) this.#deps.panel.toggle(true);
    this.close();
  }

  close(): void {
    this.#hasClosedPanel = false;
    this.#other = undefined;
    this.#shown = undefined;
    this.#deps.shell.requestUpdate();
  }

  /** Moves the second run to the current instant. */
  follow(): void {
    this.#shown?.follow();
  }

  /** Finds where the two runs diverge. */
  compare(): void {
    this.#shown?.compare();
  }

  template(): unknown {
    return this.#shown?.template() ?? nothing;
  }
}

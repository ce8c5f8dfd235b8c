// What hands take hold of besides links and walls: messages, nodes, the timeline's flags.

import type { TemplateResult } from "lit";
import { Flags } from "../timeline/flags.js";
import { Grabber } from "./grabber.js";
import { leaderlessTemplate } from "../panels/leaderless.js";
import { Mover } from "./mover.js";
import type { CurrentRun } from "../current-run.js";
import type { Dialogs } from "../dialogs/dialogs.js";
import type { Menus } from "../dialogs/menus.js";
import type { Toast } from "../dialogs/toast.js";
import type { Playback } from "../playback.js";
import type { Shell } from "../shell.js";
import type { Drawings } from "../stage/drawings.js";
import type { Edits } from "./edits.js";
import type { Preview } from "./preview.js";

export interface ToolDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly drawings: Drawings;
  readonly preview: Preview;
  readonly dialogs: Dialogs;
  readonly menus: Menus;
  readonly playback: Playback;
  readonly edits: Edits;
}

/** The tools of one player. */
export class Tools {
  readonly grabber: Grabber;
  readonly mover: Mover;
  readonly flags: Flags;
  readonly #deps: ToolDeps;

  constructor(deps: ToolDeps) {
    this.#deps = deps;
    this.grabber = new Grabber(deps);
    this.mover = new Mover(deps);
    this.flags = new Flags(deps);
  }

  /** What the help line says while something is held. */
  get help(): string {
    return this.grabber.help || this.mover.help || this.flags.help;
  }

  /** What has been waited for for long, with the way to why it has not happened. */
  get waits(): TemplateResult | undefined {
    return this.#deps.shell.isTwin ? undefined : leaderlessTemplate(this.#deps);
  }

  /** A key while something is held; true when it meant something. */
  key(event: KeyboardEvent): boolean {
    if (event.key === "Escape" && this.flags.cancel()) return true;
    return this.mover.key(event);
  }
}

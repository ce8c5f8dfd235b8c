// The controls in the side panel. Their code is fetched when they are first shown.

import { nothing } from "lit";
import type { TemplateResult } from "lit";
import { whenFetched } from "../lazy.js";
import type { Controls } from "./controls.js";
import type { CurrentRun } from "../current-run.js";
import type { Toast } from "../dialogs/toast.js";
import type { Actions } from "../input/actions.js";
import type { Shell } from "../shell.js";

export interface ControlsPaneDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly actions: Actions;
}

export class ControlsPane {
  readonly #deps: ControlsPaneDeps;
  #controls: Controls | undefined;
  #isAskedFor = false;

  constructor(deps: ControlsPaneDeps) {
    this.#deps = deps;
  }

  template(isShown: boolean): TemplateResult | typeof nothing {
    // If fetching has failed, selecting the tab again tries again.
    if (isShown && !this.#isAskedFor && this.#controls === undefined)
      whenFetched(this.#deps.toast, import("./controls.js"), ({ Controls }) => {
        this.#controls = new Controls(this.#deps);
        this.#deps.shell.requestUpdate();
      });
    this.#isAskedFor = isShown;
    return isShown && this.#controls ? this.#controls.template() : nothing;
  }
}

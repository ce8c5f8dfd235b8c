// The panes of the side panel, and the panel's markup.

import * as texts from "#texts";
import { html } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../shared/icons.js";
import { CodeTab } from "../code/code-tab.js";
import type { Fork } from "../compare/fork.js";
import type { CurrentRun } from "../current-run.js";
import type { Dialogs } from "../dialogs/dialogs.js";
import type { Toast } from "../dialogs/toast.js";
import type { Actions } from "../input/actions.js";
import type { Edits } from "../input/edits.js";
import { ControlsPane } from "../load/controls-pane.js";
import type { Playback } from "../playback.js";
import type { Shell } from "../shell.js";
import { checksTemplate } from "./checks.js";
import { Counters } from "./counters.js";
import type { Goals } from "./goals.js";
import { guidePaneTemplate, guidePeekTemplate } from "./guide-pane.js";
import { peekTemplate } from "./peek.js";
import { playheadLine } from "./script-lines.js";
import type { ScriptPane } from "./script.js";
import type { SidePanel } from "./side-panel.js";
import { tabLabel, tabsTemplate } from "./tabs.js";
import { Transcript } from "./transcript.js";

/** The panes that a command can bring into view. */
export type PaneName = "editor" | "transcript" | "counters" | "controls";

export interface PanelContentDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly panel: SidePanel;
  readonly dialogs: Dialogs;
  readonly playback: Playback;
  readonly edits: Edits;
  readonly fork: Fork;
  readonly actions: Actions;
  readonly script: ScriptPane;
  readonly goals: Goals;
}

export class PanelContent {
  readonly #deps: PanelContentDeps;
  readonly #code: CodeTab;
  readonly #controls: ControlsPane;
  readonly #counters: Counters;
  readonly #transcript: Transcript;

  constructor(deps: PanelContentDeps) {
    const { shell, run, toast, panel, dialogs, playback, edits, fork, actions } = deps;
    this.#deps = deps;
    this.#code = new CodeTab({ shell, run, toast, panel, dialogs, edits });
    this.#controls = new ControlsPane({ shell, run, toast, actions });
    this.#counters = new Counters({ shell, run, fork });
    this.#transcript = new Transcript({ shell, run, playback });
  }

  /** Brings a pane into view and gives it the focus. */
  show(name: PaneName): void {
    if (name === "editor") this.#showEditor();
    else if (name === "controls") this.#showControls();
    else {
      const { panel, shell } = this.#deps;
      panel.selectTab("checks");
      panel.toggle(true);
      // A pane must be visible before it can take the focus.
      shell.renderNow();
      (name === "counters" ? this.#counters : this.#transcript).show();
    }
  }

  template(): TemplateResult {
    const { shell, panel, goals } = this.#deps;
    const showsGuide = shell.lab && (panel.selectedTab === "guide" || goals.isWon);
    const peek = showsGuide
      ? guidePeekTemplate(this.#deps, goals, tabLabel(panel, panel.selectedTab))
      : peekTemplate(this.#deps);
    return html`${peek}
      <aside class=${shell.lab ? "panel tabbed" : "panel"} aria-label=${texts.scenarioAndChecks}>
        <button
          class="icon-button quiet panel-close"
          aria-label=${texts.close}
          @click=${() => panel.toggle(false)}
        >
          ${icons.close}
        </button>
        ${this.#panes()}
      </aside>`;
  }

  /** Updates the editors, which manage their own DOM, after the player has rendered. */
  rendered(): void {
    this.#deps.script.rendered();
    this.#code.rendered();
  }

  #panes(): TemplateResult {
    const { shell, run, panel, script, goals } = this.#deps;
    const scenario = script.template();
    const folded = [this.#counters.template(), this.#transcript.template()];
    const checks = checksTemplate(this.#deps, folded);
    // An embedded player shows the scenario and the checks together, without tabs.
    if (!shell.lab) return html`${scenario}${goals.section()}${checks}`;
    const guide = guidePaneTemplate(panel, goals);
    const code = this.#code.template(panel.selectedTab === "code");
    const controls = this.#controls.template(panel.selectedTab === "controls");
    const hasFailure = !goals.isWon && run.view?.violation !== undefined;
    return tabsTemplate(panel, { guide, code, scenario, controls, checks }, hasFailure);
  }

  /** Opens the editor on the line before the playhead. */
  #showEditor(): void {
    const { run, panel, script } = this.#deps;
    panel.toggle(true);
    const playhead = run.view ? playheadLine(run.view.lines, run.time) : 0;
    script.open(Math.max(0, playhead - 1));
  }

  /** Without a side panel in view, the controls open in a sheet that leaves the stage visible. */
  #showControls(): void {
    const { shell, panel, dialogs } = this.#deps;
    const tab = shell.root.querySelector<HTMLElement>("#tab-controls");
    if (tab?.checkVisibility({ visibilityProperty: true })) {
      panel.selectTab("controls");
      tab.focus();
    } else dialogs.open("parameters");
  }
}

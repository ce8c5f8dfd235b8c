// The buttons that lead to the playground's dialogs.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../shared/icons.js";
import type { CurrentRun } from "../current-run.js";
import type { Dialogs } from "../dialogs/dialogs.js";
import type { Actions } from "../input/actions.js";

export interface ButtonDeps {
  readonly run: CurrentRun;
  readonly dialogs: Dialogs;
  readonly actions: Actions;
}

/** For the header. On a phone the "More" menu has it instead. */
export function newScenarioButton(dialogs: Dialogs): TemplateResult {
  return html`<button
    class="button new-scenario wide-only"
    aria-label=${texts.newScenario}
    @click=${() => dialogs.open("new")}
  >
    <span class="long">${texts.newScenario}</span
    ><span class="short">${texts.newScenarioShort}</span>
  </button>`;
}

/** For the dock, which every full player has. */
export function runTools(deps: ButtonDeps): TemplateResult {
  const isFixed = deps.run.view === undefined || (deps.run.session?.recorded ?? true);
  return html`<div class="run-tools">
    <button class="button" ?disabled=${isFixed} @click=${() => deps.dialogs.open("settings")}>
      ${icons.sliders}${texts.settings}
    </button>
    <button
      class="button compare"
      ?disabled=${isFixed || deps.run.session?.runsProgram}
      @click=${() => deps.dialogs.open("protocols")}
    >
      ${icons.columns}${texts.compare}
    </button>
  </div>`;
}

/** Under the scenario: says that it can be edited, and where the language is explained. */
export function editingHint(deps: ButtonDeps, isEditing: boolean): TemplateResult | typeof nothing {
  if (deps.run.session?.recorded) return nothing;
  return html`<p class="editing-hint">
    ${
      isEditing
        ? html`<span>${texts.completionHint}</span>`
        : html`<button class="plain" @click=${() => deps.actions.perform("!text")}>
            ${icons.pencil}${texts.clickToEdit}
          </button>`
    }
    <button class="plain link" @click=${() => deps.dialogs.open("reference")}>
      ${texts.languageReference}
    </button>
  </p>`;
}

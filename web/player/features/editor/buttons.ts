// The buttons under the scenario, which lead to the editor and the language reference.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../../shared/icons.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { Dialogs } from "../../controls/dialogs.js";
import type { Actions } from "../../controls/actions.js";

export interface ButtonDeps {
  readonly run: CurrentRun;
  readonly dialogs: Dialogs;
  readonly actions: Actions;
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

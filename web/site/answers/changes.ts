// Shows the lines that an answer has changed.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as texts from "../../texts/pages.js";
import type { Replayed } from "./replay.js";

/** A stranger's scenario can have thousands of lines. */
const MOST_SHOWN = 100;

export function changesTemplate(changes: Replayed["changes"]): TemplateResult {
  if (changes.length === 0) return html`<p class="no-changes">${texts.nothingChanged}</p>`;
  const hidden = changes.length - MOST_SHOWN;
  return html`<ul class="changes" aria-label=${texts.changesHeading}>
    ${changes
      .slice(0, MOST_SHOWN)
      .map(
        ({ before, after }) =>
          html`<li>
            ${before === "" ? nothing : html`<del><b role="img" aria-label=${texts.lineRemoved}>−</b>${before}</del>`}
            ${after === "" ? nothing : html`<ins><b role="img" aria-label=${texts.lineAdded}>+</b>${after}</ins>`}
          </li>`,
      )}
    ${hidden > 0 ? html`<li>${texts.moreChanges(hidden)}</li>` : nothing}
  </ul>`;
}

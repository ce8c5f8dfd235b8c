// What has not happened though somebody waits for it, and why: answered by the protocol from the
// state of all nodes, as the engine says it.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { clockText } from "../../shared/format.js";
import type { Because, WhyNot } from "../../engine/interface.js";
import type { CurrentRun } from "../current-run.js";

/** All that can be asked now, each with its answer. */
export function whyNotTemplate(run: CurrentRun): TemplateResult {
  run.clock?.settle();
  const asked = run.session?.read((engine) => engine.why_not()) ?? [];
  return html`<p class="dim">${texts.readFromStateAt(clockText(run.session?.time ?? 0))}</p>
    ${
      asked.length === 0
        ? html`<p class="lead">${texts.nothingIsBlocked}</p>
            <p>${texts.nothingIsBlockedWhy}</p>`
        : asked.map(questionTemplate)
    }`;
}

/** The answer, then what it follows from. */
function questionTemplate({ question, because }: WhyNot): TemplateResult {
  const [first, ...rest] = because.map(becauseTemplate);
  return html`<section aria-label=${question}>
    <h3>${question}</h3>
    <p class="lead">${first}</p>
    ${
      rest.length === 0
        ? nothing
        : html`<ul class="because">
            ${rest.map((one) => html`<li>${one}</li>`)}
          </ul>`
    }
  </section>`;
}

function becauseTemplate({ sentence, source }: Because): TemplateResult {
  return html`${sentence}${source === "" ? nothing : html` <span class="dim">${source}</span>`}`;
}

// Tells the reader what their run did instead of the task.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as texts from "../../texts/pages.js";
import type { Diagnosis } from "../feedback/coach.js";
import type { Miss } from "../feedback/diagnose.js";

/** `objection` is the rule that the run has broken, if any. `again` is the button for another try. */
export function missTemplate(
  diagnosis: Exclude<Diagnosis, "solved">,
  objection: string,
  again: unknown,
): TemplateResult {
  const body =
    diagnosis === "pending"
      ? html`<p>${texts.diagnosing}</p>`
      : diagnosis === "unknown"
        ? html`<p><b>${texts.notYet}</b> ${objection || texts.endedWithoutGoal}</p>`
        : findingsTemplate(diagnosis, objection);
  return html`<div class="miss">
    <div role="status" aria-busy=${diagnosis === "pending"}>${body}</div>
    ${again}
  </div>`;
}

function findingsTemplate(miss: Miss, objection: string): TemplateResult {
  const { sentence, outcome, readings, idle, timing } = miss;
  const advice = timing?.direction === "earlier" ? texts.worksEarlier : texts.worksLater;
  const words = [sentence ?? `${objection} ${outcome}`.trim(), ...idle.map(texts.hadNoEffect)];
  return html`<p><b>${texts.notYet}</b> ${words.join(" ")}</p>
    ${sentence === undefined && objection === "" ? readingsTemplate(readings) : nothing}
    ${timing ? html`<p>${advice}</p>` : nothing}`;
}

function readingsTemplate(readings: Miss["readings"]): TemplateResult | typeof nothing {
  if (readings.length === 0) return nothing;
  return html`<table aria-label=${texts.readingsTable}>
    <tr>
      <td></td>
      <th scope="col">${texts.wantedColumn}</th>
      <th scope="col">${texts.reachedColumn}</th>
    </tr>
    ${readings.map(
      ({ subject, wanted, reached }) =>
        html`<tr>
          <th scope="row">${subject}</th>
          <td>${wanted}</td>
          <td>${reached}</td>
        </tr>`,
    )}
  </table>`;
}

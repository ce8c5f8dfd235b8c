// What a node knows: all that it says of itself at this moment, and what its last step changed.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { Host } from "../host.js";
import { changesTemplate } from "./changes.js";

/** All that a node says of itself. */
export function inspectTemplate(host: Host, node: string): TemplateResult {
  const inspection = host.session?.read((engine) => engine.inspect(node));
  if (inspection === undefined) return html`<p>${texts.nodeUnknown(node)}</p>`;
  return html`<dl class="fields">
      ${inspection.fields.map(
        ([name, value]) =>
          html`<dt>${name}</dt>
            <dd class="mono">${value}</dd>`,
      )}
    </dl>
    ${lastStepTemplate(host, node)}`;
}

/** Of a recording only what was recorded is known: nothing here. */
function lastStepTemplate(
  { session, overlays }: Host,
  node: string,
): TemplateResult | typeof nothing {
  const event = session?.read((engine) => engine.last_step(node));
  if (session === undefined || event === undefined) return nothing;
  const change = session.read((engine) => engine.state_change(event));
  if (change === undefined) return nothing;
  return html`<section aria-label=${texts.whatItsLastStepChanged}>
    <h3>${texts.whatItsLastStepChanged}</h3>
    <p>${session.read((engine) => engine.event_words(event))}.</p>
    ${changesTemplate(change, false)}
    <div class="dialog-tools">
      <button class="button" @click=${() => overlays.openDialog("event", `${event}`)}>
        ${texts.whyQuestion}
      </button>
    </div>
  </section>`;
}

// Client commands: a small form that writes one line, and the operations with their answers.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { OperationView } from "../../engine/interface.js";
import { clockText, spanText } from "../../shared/format.js";
import type { Host } from "../host.js";

const SHOWN = 40;

/** The dialog's body; `client` is preset. */
export function clientsTemplate(host: Host, client: string): TemplateResult {
  const description = host.view?.description;
  const declaration = host.session?.read((engine) => engine.declaration());
  // Stores stand among them, and ask nobody.
  const clients = description?.nodes.filter((name) => /^c\d+$/.test(name)) ?? [];
  const operations = host.session?.read((engine) => engine.operations()) ?? [];
  if (clients.length === 0) {
    return html`<p>${texts.noClientsInThisRun} <code>client c1</code></p>`;
  }
  return html`<form class="send" @submit=${(event: SubmitEvent) => send(host, event)}>
      <label
        >${texts.client}
        <select name="client" autofocus>
          ${clients.map((name) => html`<option ?selected=${name === client}>${name}</option>`)}
        </select>
      </label>
      <label
        >${texts.operation}
        <select name="operation">
          ${declaration?.operations.map((operation) => html`<option value=${operation.name}>${operation.name} ${operation.arguments.map((word) => word.toLowerCase()).join(" ")}</option>`)}
        </select>
      </label>
      <label
        >${texts.commandArguments}
        <input name="arguments" class="mono" value="x 100" autocomplete="off" spellcheck="false" />
      </label>
      <button class="button filled">${texts.send}</button>
    </form>
    <h3>${texts.operationsAndAnswers}</h3>
    ${
      operations.length === 0
        ? html`<p>${texts.nothingAskedYet}</p>`
        : html`<table class="operations">
            <thead>
              <tr>
                <th>${texts.client}</th>
                <th>${texts.asked}</th>
                <th>${texts.request}</th>
                <th>${texts.answer}</th>
              </tr>
            </thead>
            <tbody>
              ${operations.slice(-SHOWN).toReversed().map(rowOf)}
            </tbody>
          </table>`
    }
    ${operations.length > SHOWN ? html`<p class="dim">${texts.lastOf(SHOWN, operations.length)}</p>` : nothing}`;
}

function rowOf(operation: OperationView): TemplateResult {
  const answer =
    operation.state === "ok"
      ? operation.answer
      : operation.state === "open"
        ? texts.waiting
        : texts.gaveUp;
  const took =
    operation.returned === undefined
      ? ""
      : ` ${texts.afterSpan(spanText(Math.round((operation.returned - operation.invoked) / 1000) * 1000))}`;
  return html`<tr class=${operation.state === "ok" ? "" : "dim"}>
    <td>${operation.client}</td>
    <td class="mono">${clockText(operation.invoked)}</td>
    <td class="mono">${operation.request}</td>
    <td><span class="mono">${answer}</span><span class="dim">${took}</span></td>
  </tr>`;
}

function send(host: Host, event: SubmitEvent): void {
  event.preventDefault();
  if (!(event.currentTarget instanceof HTMLFormElement)) return;
  const data = new FormData(event.currentTarget);
  const word = (name: string): string => {
    const value = data.get(name);
    return typeof value === "string" ? value.trim() : "";
  };
  host.overlays.closeDialog();
  host.perform(`${word("client")} ${word("operation")} ${word("arguments")}`.trim());
}

// The steps that a part runs for one type of request. Each step is a button whose menu changes it.

import * as texts from "#texts";
import { html } from "lit";
import type { TemplateResult } from "lit";
import type { StepChange, StepView } from "../../engine/design.js";
import * as icons from "../../shared/icons.js";
import { durationText } from "../../shared/quantities.js";
import type { Entry } from "../dialogs/menus.js";
import { section } from "./fields.js";
import type { DesignModel } from "./model.js";

function stepText(model: DesignModel, step: StepView, previous?: StepView): string {
  const { verb, kind, request, times, time_us: timeUs, join } = step;
  const target = model.nameOf(step.target ?? "");
  const name = step.has_replicas ? texts.copyOfDatabase(target, step.is_replica) : target;
  const action = {
    work: () => texts.stepWork(timeUs === undefined ? "" : durationText(timeUs)),
    call: texts.stepCall,
    get: kind === "cache" ? texts.stepLookIn : texts.stepRead,
    put: texts.stepWrite,
    fill: texts.stepFill,
    delete: texts.stepInvalidate,
    publish: texts.stepPublish,
  }[verb](name);
  const typed = request === undefined ? action : texts.stepAsRequest(action, request);
  const text = times > 1 ? `${typed} × ${times}` : typed;
  if (join === "then") return text;
  if (join === "and") return texts.stepInParallel(text);
  return previous?.verb === "get" && previous.kind === "cache"
    ? texts.stepOnMiss(text)
    : texts.stepOnFailure(text);
}

/** The changes that make sense for a step, with their labels. */
function changesOf(step: StepView, isFirst: boolean, isLast: boolean): [string, StepChange][] {
  const all: [boolean, string, StepChange][] = [
    [!isFirst, texts.moveStepUp, "earlier"],
    [!isLast, texts.moveStepDown, "later"],
    [step.join !== "then", texts.runStepAfter, { join: "then" }],
    [!isFirst && step.join !== "and", texts.runStepInParallel, { join: "and" }],
    [!isFirst && step.join !== "else", texts.runStepAsFallback, { join: "else" }],
    [
      step.verb === "get" && step.has_replicas && !step.is_replica,
      texts.readFromReplica,
      { replica: true },
    ],
    [step.is_replica, texts.readFromPrimary, { replica: false }],
    [true, texts.removeStep, "remove"],
  ];
  return all.filter(([applies]) => applies).map(([, label, change]) => [label, change]);
}

export function stepsTemplate(
  model: DesignModel,
  part: string,
  [request, steps]: readonly [string, readonly StepView[]],
  possible: readonly StepView[],
): TemplateResult {
  const item = (step: StepView, index: number): TemplateResult => {
    const text = stepText(model, step, steps[index - 1]);
    const changes = (): Entry[] =>
      changesOf(step, index === 0, index === steps.length - 1).map(([label, change]) =>
        model.entry(label, { step: { part, request, index, change } }),
      );
    return html`<li>
      <button aria-haspopup="menu" @click=${model.menu(text, changes)}>
        <span>${text}</span>${icons.chevron}
      </button>
    </li>`;
  };
  const additions = (): Entry[] =>
    possible.map((step) =>
      model.entry(stepText(model, step), {
        add_step: { part, request, verb: step.verb, target: step.target },
      }),
    );
  return section(
    texts.onRequest(request),
    steps.length === 0
      ? html`<p class="design-about">${texts.onlyOwnWork}</p>`
      : html`<ol class="design-steps">
          ${steps.map(item)}
        </ol>`,
    html`<button class="plain" aria-haspopup="menu" @click=${model.menu(texts.addStep, additions)}>
      ${texts.addStep}
    </button>`,
  );
}

// The design pane while no part is selected: the parts, the goals, the promised data checks, and the
// saved and ready designs.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { Outline, PartEntry } from "../../../engine/design.js";
import type { CatalogueEntry, CheckView } from "../../../engine/interface.js";
import type { Entry } from "../../controls/menus.js";
import { STATUS_ICONS, statusText } from "../../session/check-status.js";
import { checkbox, removeButton, section, submenu } from "./fields.js";
import type { Library } from "./library.js";
import type { DesignModel } from "./model.js";
import { readLine } from "../../../shared/scenario-line.js";

export const KINDS = [
  "users",
  "balancer",
  "service",
  "cache",
  "database",
  "queue",
  "worker",
  "cdn",
  "third-party",
  "region",
];

/** The goals that the menu offers. The scenario's text can have any other. */
const USUAL_GOALS = [
  ["p99", "<", ["50ms", "100ms", "300ms", "1s"]],
  ["availability", ">=", ["95%", "99%", "99.9%", "99.99%"]],
  ["p99.9", "<", ["100ms", "300ms", "1s", "2s"]],
  ["stale-reads", "<=", ["0", "10", "100"]],
  ["instances", "<=", ["5", "10", "20", "50"]],
  ["cost", "<=", ["500", "1000", "2000", "5000"]],
] as const;

export function overviewPane(
  model: DesignModel,
  outline: Outline,
  ready: readonly CatalogueEntry[],
  library: Library | undefined,
): TemplateResult {
  const { opener, panel } = model.deps;
  const designs = ready.map(
    ({ name, title, about, text }) =>
      html`<li>
        <button @click=${() => opener.choose(text, name)}>
          <strong>${title}</strong> <span>${about}</span>
        </button>
      </li>`,
  );
  // Opening another design would leave the lesson.
  const offersOthers = designs.length > 0 && !panel.guide?.exercise;
  const reset = html`<button
    class="plain"
    @click=${() => model.apply({ reset_places: { part: undefined } })}
  >
    ${texts.resetLayout}
  </button>`;
  const kinds = (): Entry[] =>
    KINDS.map((kind) => model.entry(texts.partKind(kind), { add: { kind, near: undefined } }));
  const add = html`<button
    class="plain add-part"
    aria-haspopup="menu"
    @click=${model.menu(texts.addAPart, kinds)}
  >
    ${texts.addAPart}
  </button>`;
  return html`${library?.head()}${section(
    texts.designParts,
    html`<p class="design-about">${texts.designPartsHelp}</p>
      ${partButtons(model, outline.parts)}`,
    [outline.parts.some((part) => part.is_moved) ? reset : nothing, add],
  )}
  ${goalsTemplate(model, outline)} ${promisesTemplate(model, outline)} ${library?.list()}
  ${
    offersOthers
      ? section(
          texts.readyDesigns,
          html`<ul class="protocol-list">
            ${designs}
          </ul>`,
        )
      : nothing
  }`;
}

export function partButtons(model: DesignModel, parts: readonly PartEntry[]): TemplateResult {
  const button = ({ name, kind }: PartEntry): TemplateResult =>
    html`<li>
      <button class="button" @click=${() => model.select(name)}>
        ${model.nameOf(name)}
        ${model.nameOf(name) === kind ? nothing : html`<span class="dim">${texts.partKind(kind)}</span>`}
      </button>
    </li>`;
  return html`<ul class="design-parts">
    ${parts.map(button)}
  </ul>`;
}

function verdict(check: CheckView | undefined): unknown {
  if (check === undefined) return nothing;
  return html`<span
    class="verdict-icon"
    role="img"
    aria-label=${statusText(check)}
    title=${check.detail || statusText(check)}
    >${STATUS_ICONS[check.status]}</span
  >`;
}

function goalsTemplate(model: DesignModel, { goals, requests }: Outline): TemplateResult {
  const { openLines = [], checks: decided = [] } = model.deps.run.view ?? {};
  const checks = [...openLines, ...decided];
  const rows = goals.map(([line, statement]) => {
    const { keyword, tokens } = readLine(statement);
    const goal = keyword === "expect" ? statement.slice(tokens[1]?.start) : statement;
    return html`<div class="design-row">
      <span class="mono">${goal}</span>${verdict(checks.find((check) => check.line === line))}
      ${removeButton(goal, () => model.apply({ remove_goal: { line } }))}
    </div>`;
  });
  const offer = (
    [metric, comparison, limits]: (typeof USUAL_GOALS)[number],
    subject = "",
  ): Entry => {
    const properties = limits.map((limit) => `${subject} ${metric} ${comparison} ${limit}`.trim());
    return submenu(
      subject === "" ? texts.partMetric(metric) : texts.metricOfRequests(metric, subject),
      properties.map((property) => model.entry(property, { expect: { property } })),
    );
  };
  const offers = (): Entry[] => {
    const ofTypes = requests.flatMap((request) =>
      USUAL_GOALS.slice(0, 2).map((goal) => offer(goal, request)),
    );
    const whole = USUAL_GOALS.map((goal) => offer(goal));
    return requests.length > 1 ? [...whole, submenu(texts.goalOfOneType, ofTypes)] : whole;
  };
  return section(
    texts.goals,
    rows.length === 0 ? html`<p class="design-about">${texts.noDesignGoals}</p>` : rows,
    html`<button
      class="plain"
      aria-haspopup="menu"
      @click=${model.menu(texts.addDesignGoal, offers)}
    >
      ${texts.addDesignGoal}
    </button>`,
  );
}

function promisesTemplate(model: DesignModel, { promises }: Outline): TemplateResult {
  const checks = model.deps.run.view?.shownChecks ?? [];
  const broken = new Map(model.unpromisedErrors);
  const rows = promises.map(
    ([check, isPromised]) =>
      html`<div class="design-row">
        <label
          >${checkbox(isPromised, (isOn) => model.apply({ promise: { check, is_promised: isOn } }))}${check}</label
        >
        ${isPromised ? verdict(checks.find(({ plain }) => plain === check)) : nothing}
        ${broken.has(check) ? html`<span class="dim">${texts.notKept}</span>` : nothing}
      </div>`,
  );
  return section(
    texts.promisedChecks,
    html`<p class="design-about">${texts.promisedChecksHelp}</p>
      ${rows}`,
  );
}

// The goals of a text: what is to be brought about, and what has been, in this run or before. What
// was reached is kept in the browser; nobody else knows of it.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { clockText } from "../../shared/format.js";
import type { Host } from "../host.js";
import * as icons from "../../shared/icons.js";
import type { GoalView } from "../../engine/interface.js";
import { recall, remember } from "../../shared/theme-choice.js";

const KEPT = "goals";
/** So many are kept, the latest. */
const KEPT_MOST = 500;

/** Words of goals that have been reached, with the titles of their texts. */
function kept(): string[] {
  try {
    const list: unknown = JSON.parse(recall(KEPT) ?? "[]");
    return Array.isArray(list) ? list.filter((item) => typeof item === "string") : [];
  } catch {
    return [];
  }
}

const nameOf = (title: string, goal: GoalView): string => `${title}: ${goal.text}`;

/** Keeps what has been reached; what is new of it. */
export function keepReached(title: string, goals: readonly GoalView[]): GoalView[] {
  const before = kept();
  const fresh = goals.filter(
    (goal) => goal.reached !== undefined && !before.includes(nameOf(title, goal)),
  );
  if (fresh.length > 0) {
    const all = [...before, ...fresh.map((goal) => nameOf(title, goal))];
    remember(KEPT, JSON.stringify(all.slice(-KEPT_MOST)));
  }
  return fresh;
}

/** Over the checks, where a text has goals. */
export function goalsTemplate(host: Host): TemplateResult | typeof nothing {
  const goals = host.view?.goals ?? [];
  if (goals.length === 0) return nothing;
  const title = host.view?.description.title ?? "";
  const before = kept();
  const reached = goals.filter((goal) => goal.reached !== undefined).length;
  return html`<section class="checks goals" aria-label=${texts.goals}>
    <div class="panel-head">
      <h2>${goals.length === 1 ? texts.yourGoal : texts.yourGoals}</h2>
      <span class="summary">${texts.goalsReached(reached, goals.length)}</span>
    </div>
    <ul>
      ${goals.map((goal) => goalTemplate(host, goal, before.includes(nameOf(title, goal))))}
    </ul>
  </section>`;
}

function goalTemplate(host: Host, goal: GoalView, before: boolean): TemplateResult {
  const { reached } = goal;
  return html`<li>
    ${reached === undefined ? icons.pending : icons.tick}
    <span class="plain">${goal.text}</span>
    ${
      reached === undefined
        ? html`<span class="formal">${before ? texts.reachedBefore : texts.notYet}</span>`
        : html`<button class="formal link" @click=${() => host.seek(reached)}>
            ${texts.reachedAt(clockText(reached))}
          </button>`
    }
  </li>`;
}

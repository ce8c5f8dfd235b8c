// The list of checks. Each has its plain name on the left, and its formal name or verdict on the
// right.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { CheckView, LineView } from "../../engine/interface.js";
import { isBroken, isTest, STATUS_ICONS, statusText, summaryOf } from "../session/check-status.js";
import { checkClientHistory } from "../session/history-check.js";
import type { CurrentRun } from "../session/current-run.js";
import type { Dialogs } from "./dialogs.js";
import type { Actions } from "./actions.js";
import type { Shell } from "../session/shell.js";

export interface ChecksDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly dialogs: Dialogs;
  readonly actions: Actions;
}

/** `folded` holds the collapsible sections that follow the checks: the costs and the event log. */
export function checksTemplate(deps: ChecksDeps, folded: unknown): TemplateResult {
  const view = deps.run.view;
  const checks = violatedFirst(view?.shownChecks ?? []);
  const own = checks.filter((check) => !isTest(check));
  const violated = checks.filter(isBroken).length;
  const summary =
    view === undefined ? "" : texts.eventsAndVerdict(view.events, summaryOf(checks).text);
  return html`<section class="checks" aria-label=${texts.checks}>
    <div class="panel-head">
      <h2>${texts.checkedAfterEveryEvent}</h2>
      <span class=${violated > 0 ? "summary violated" : "summary"}>${summary}</span>
    </div>
    ${
      // A recording has no seeds.
      deps.run.session?.recorded
        ? nothing
        : html`<button class="link find" @click=${() => deps.dialogs.open("explore")}>
            ${texts.findABreakingSeed}
          </button>`
    }
    ${departureTemplate(view?.lines ?? [])}
    <ul>
      ${own.map((check) => checkTemplate(deps, check))}
    </ul>
    ${reasonsTemplate([...own, ...(view?.switchedOff ?? [])])} ${testsTemplate(deps, checks)}
    ${folded}
  </section>`;
}

const hasActed = ({ state, at }: LineView): boolean =>
  state === "header" || ((state === "played" || state === "standing") && typeof at === "number");

/** Names the first line that has taken the run outside the protocol's fault model. */
function departureTemplate(lines: readonly LineView[]): TemplateResult | typeof nothing {
  const [first] = lines
    .filter((line) => line.beyond !== "" && hasActed(line))
    .toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0));
  if (first === undefined) return nothing;
  return html`<p class="departure">
    ${texts.leavesTheFaultModel(lines.indexOf(first) + 1)} ${first.beyond}
  </p>`;
}

/** Lists what each check has examined, or why it has no verdict, which is too long to fit beside
 * its name. */
function reasonsTemplate(checks: readonly CheckView[]): TemplateResult | typeof nothing {
  const explained = checks.filter((check) => !isBroken(check) && check.detail !== "");
  if (explained.length === 0) return nothing;
  return html`<details class="reasons">
    <summary>${texts.whatWasExamined}</summary>
    <dl>
      ${explained.map(
        ({ plain, detail }) =>
          html`<dt>${plain}</dt>
            <dd>${detail}</dd>`,
      )}
    </dl>
  </details>`;
}

/** The scenario's tests are folded away below the checks, until one fails. */
function testsTemplate(
  deps: ChecksDeps,
  checks: readonly CheckView[],
): TemplateResult | typeof nothing {
  const tests = checks.filter(isTest);
  if (tests.length === 0) return nothing;
  const met = tests.filter((check) => check.status === "holds").length;
  return html`<details class="tests" ?open=${tests.some(({ status }) => status === "violated")}>
    <summary>${texts.expectationsMet(met, tests.length)}</summary>
    <ul>
      ${tests.map((check) => checkTemplate(deps, check))}
    </ul>
  </details>`;
}

/** Sorts violated checks first, and otherwise keeps the protocol's order. */
export function violatedFirst(checks: readonly CheckView[]): readonly CheckView[] {
  return checks.toSorted(
    (a, b) => Number(b.status === "violated") - Number(a.status === "violated"),
  );
}

/** A check's symbol and name, with its state in words for screen readers. */
export function checkMark(check: CheckView): TemplateResult {
  const state = statusText(check);
  // Leave out the state if the note beside the name already says the same.
  const unseen = noteOf(check) === state ? nothing : html`<span class="unseen">, ${state}</span>`;
  return html`${STATUS_ICONS[check.status]} <span class="check">${check.plain}${unseen}</span>`;
}

function checkTemplate(deps: ChecksDeps, check: CheckView): TemplateResult {
  return html`<li class=${check.status}>
    ${checkMark(check)}
    ${
      isBroken(check)
        ? html`<button class="formal link" @click=${() => deps.actions.perform("!violation")}>
            ${check.expected ? texts.asScenarioExpects(check.detail) : check.detail}
          </button>`
        : noteTemplate(deps, check)
    }
  </li>`;
}

/** The note beside a check. For linearizability, it is a button that opens the client history. */
function noteTemplate(deps: ChecksDeps, check: CheckView): TemplateResult {
  const note = noteOf(check);
  if (!showsHistory(deps, check)) return html`<span class="formal">${note}</span>`;
  return html`<button
    class="formal link"
    title=${texts.showTheHistory}
    @click=${() => checkClientHistory(deps)}
  >
    ${note}
  </button>`;
}

/** The formal name that `CheckKind::Linearizability` reserves. Unlike plain names, it never changes. */
const LINEARIZABILITY = "Linearizable";

export const isLinearizability = ({ formal }: { formal: string }): boolean =>
  formal === LINEARIZABILITY;

/** Whether the check is about the client history, and this player can show that history. */
export function showsHistory(
  deps: ChecksDeps,
  check: { formal: string; is_pending?: boolean | undefined },
): boolean {
  const judged = isLinearizability(check) && !check.is_pending;
  return judged && deps.shell.lab && !(deps.run.session?.recorded ?? true);
}

function noteOf(check: CheckView): string {
  const status = check.status;
  if (status !== "holds" && status !== "violated")
    return (isTest(check) && check.detail) || statusText(check);
  if (!isTest(check) && !isLinearizability(check)) return check.formal;
  return [check.formal, check.detail].filter((part) => part !== "").join(", ");
}

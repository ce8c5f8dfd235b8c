// Shows a guide: its pane with Back and Next, its line on narrow screens, and the offer to move on
// at the end of a run.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../shared/icons.js";
import type { Link } from "../guide.js";
import type { Goals } from "./goals.js";
import type { CurrentRun } from "../current-run.js";
import type { Shell } from "../shell.js";
import type { SidePanel } from "./side-panel.js";

export interface GuidePaneDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly panel: SidePanel;
}

export function guidePaneTemplate({ guide }: SidePanel, goals: Goals): TemplateResult {
  const { previous, next } = guide?.hasOwnNext ? {} : (guide ?? {});
  return html`<div class="guide">${guide ? guide.content(goals) : goals.section()}</div>
    ${
      previous || next
        ? html`<div class="guide-foot">
            ${
              previous
                ? html`<a class="button" href=${previous.href} title=${previous.title}
                    >${texts.previousShort}</a
                  >`
                : nothing
            }
            ${next ? nextTemplate(next) : nothing}
          </div>`
        : nothing
    }`;
}

function nextTemplate(next: Link, isShort = false): TemplateResult {
  const label = isShort ? texts.nextShort : (next.label ?? texts.nextNamed(next.title));
  return html`<a class="button filled next" href=${next.href} title=${next.title}
    ><span>${label}</span>${icons.right}</a
  >`;
}

/** What comes next, once the reader has finished with this scenario. */
function offerOf(deps: GuidePaneDeps, goals: Goals): Link | undefined {
  const { view, clock } = deps.run;
  const { guide } = deps.panel;
  if (view === undefined) return undefined;
  const isStopped = !clock?.playing;
  const { position, total } = view.beats;
  const isStoryOver = (total > 0 && position >= total) || (isStopped && view.showsViolation);
  const isFinished =
    goals.isComplete || (isStopped && view.ended) || (isStoryOver && !goals.firstOpen);
  return isFinished ? guide?.next : undefined;
}

/** The badge for a reached goal and the link to what comes next, above the action bar. */
export function finishTemplate(deps: GuidePaneDeps, goals: Goals): TemplateResult | typeof nothing {
  const next = offerOf(deps, goals);
  if (!goals.isWon && next === undefined) return nothing;
  return html`<div class="finish">
    ${goals.isWon ? html`<span class="won-badge">${icons.tick}${wonText(goals)}</span>` : nothing}
    ${next ? nextTemplate(next, deps.shell.phone) : nothing}
  </div>`;
}

function wonText(goals: Goals): string {
  return goals.isComplete ? texts.allGoalsReached : texts.wonBadge;
}

/** Stands in for the guide's pane where the panel is a drawer. */
export function guidePeekTemplate(
  deps: GuidePaneDeps,
  goals: Goals,
  label: string,
): TemplateResult {
  const line = goals.isWon ? wonText(goals) : (goals.firstOpen ?? deps.panel.guide?.summary ?? "");
  return html`<button
    class="peek guide-peek ${goals.isWon ? "won" : ""}"
    aria-expanded=${deps.panel.isOpen}
    @click=${() => deps.panel.toggle()}
  >
    ${goals.isWon ? icons.tick : nothing}<span class="peek-summary">${line}</span>
    <span class="peek-text">${label} ${icons.chevronUp}</span>
  </button>`;
}

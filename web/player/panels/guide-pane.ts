// Shows a guide: its pane with Back and Next, what leads to it while the panel is closed, and
// the offer to move on at the end of a run.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../shared/icons.js";
import type { Link } from "../guide.js";
import type { Goals } from "./goals.js";
import type { CurrentRun } from "../current-run.js";
import type { Shell } from "../shell.js";
import type { SidePanel } from "./side-panel.js";
import { tabLabel } from "./tabs.js";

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

function nextTemplate(next: Link): TemplateResult {
  const label = next.label ?? texts.nextNamed(next.title);
  return html`<a
    class="button filled next"
    href=${next.href}
    title=${next.title}
    aria-label=${label}
    ><span class="long">${label}</span
    ><span class="short">${texts.nextShort}</span>${icons.right}</a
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

/** Beside the caption: the badge for a reached goal and, unless the guide is in view, the link to
 * what comes next or a button that opens the guide. */
export function guideOffersTemplate(deps: GuidePaneDeps, goals: Goals): TemplateResult {
  const { run, panel } = deps;
  const isGuideShown = panel.isOpen && panel.selectedTab === "guide";
  const count = run.view?.goals.length ?? 0;
  const hasGoals = count > 0 && !goals.isComplete;
  const invitation = panel.guide?.invitation ?? (hasGoals ? texts.showTheGoals(count) : undefined);
  const next = isGuideShown ? undefined : offerOf(deps, goals);
  const invite = (): unknown =>
    invitation === undefined || panel.isOpen || !deps.shell.lab
      ? nothing
      : html`<button class="button invitation" @click=${() => panel.choose("guide")}>
          ${invitation}
        </button>`;
  return html`${goals.isWon ? html`<span class="won-badge">${icons.tick}${wonText(goals)}</span>` : nothing}
  ${next ? nextTemplate(next) : invite()}`;
}

function wonText(goals: Goals): string {
  return goals.isComplete ? texts.allGoalsReached : texts.wonBadge;
}

/** Stands in for the guide's pane where the panel is a drawer, if the reader should not miss it. */
export function guidePeekTemplate(
  deps: GuidePaneDeps,
  goals: Goals,
): TemplateResult | typeof nothing {
  const { shell, run, panel } = deps;
  const { guide } = panel;
  const hasGoals = (run.view?.goals.length ?? 0) > 0;
  if (!hasGoals && !guide?.opensPanel && guide?.invitation === undefined) return nothing;
  const line = goals.isWon ? wonText(goals) : (goals.firstOpen ?? guide?.summary ?? "");
  const next = shell.phone ? offerOf(deps, goals) : undefined;
  return html`<div class="peek-row ${goals.isWon ? "won" : ""}">
    <button
      class="peek"
      aria-expanded=${panel.isOpen}
      @click=${() => panel.choose(panel.isOpen ? undefined : "guide")}
    >
      ${goals.isWon ? icons.tick : nothing}<span class="peek-summary">${line}</span>
      <span class="peek-text">${tabLabel(panel, "guide")} ${icons.chevronUp}</span>
    </button>
    ${next ? nextTemplate(next) : nothing}
  </div>`;
}

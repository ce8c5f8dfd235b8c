// The markup of a player: header, stage, side panel, dock, and what lies over them.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { isEngineLoaded } from "../engine/engine.js";
import type { CatalogueEntry } from "../engine/interface.js";
import * as icons from "../shared/icons.js";
import type { Fork } from "./compare/fork.js";
import { headerTemplate } from "./dialogs/header.js";
import type { Overlays } from "./dialogs/overlays.js";
import type { Tools } from "./input/tools.js";
import { captionOf } from "./panels/caption.js";
import { checksTemplate } from "./panels/checks.js";
import { finishTemplate, guidePaneTemplate, guidePeekTemplate } from "./panels/guide-pane.js";
import { questionTemplate } from "./panels/question.js";
import type { Parts } from "./parts.js";
import { stageTemplate } from "./stage/stage-template.js";
import type { StageState } from "./stage/stage-template.js";
import { dockTemplate, peekTemplate } from "./timeline/dock.js";
import type { DockHost } from "./timeline/dock.js";

/** What the template needs of the element. */
export interface TemplateHost extends DockHost {
  readonly panel: boolean;
  readonly fork: Fork;
  readonly overlays: Overlays;
  readonly tools: Tools | undefined;
}

/** The state that the element keeps to itself. */
export interface TemplateState {
  /** The scenario that is open, or waits for its engine. */
  readonly scenario: string;
  /** Why the engine failed before there was a session; empty if it did not. */
  readonly failure: string;
  /** Opens the scenario again after that failure. */
  readonly retry: () => void;
  /** Scenarios to start from when there is no run. */
  readonly suggestions: readonly CatalogueEntry[];
  /** The run was opened at a shared instant, and has not been played or changed since. */
  readonly fromHere: boolean;
  /** Answers the open question, or skips it. */
  readonly guess: (answer: string | undefined) => void;
}

export function playerTemplate(
  host: TemplateHost,
  parts: Parts,
  state: TemplateState,
): TemplateResult {
  const { isWon } = parts.goals;
  const classes = ["frame", host.phone && "phone", host.panelOpen && "panel-open", isWon && "won"];
  const stage = stageState(host, parts, state);
  return html`<div class=${classes.filter(Boolean).join(" ")} tabindex="-1" lang=${texts.language}>
    ${host.guide?.outline?.() ?? nothing}
    ${host.lab ? headerTemplate(host, state.scenario) : nothing} ${stageTemplate(host, stage)}
    ${host.fork.template()} ${host.lab || host.panel ? panelTemplate(host, parts) : nothing}
    ${dockTemplate(host, parts.surface?.timeline.spanUs ?? 0, host.tools?.flags.template() ?? nothing)}
    ${parts.toast.template(host)}
    <div class="announcer unseen" aria-live="polite"></div>
    <div class="probe" aria-hidden="true"></div>
    ${parts.talk?.template(isWon) ?? nothing} ${host.overlays.template()}
  </div>`;
}

function stageState(host: TemplateHost, parts: Parts, state: TemplateState): StageState {
  const { session, view, clock, tools } = host;
  const { questions, pointer } = parts;
  const stopped = session?.stopped ?? state.failure;
  const playing = clock?.playing ?? false;
  const asked = questions.open;
  const verdict = view ? questions.verdict(view.beats) : "";
  const { caption, under, violated } = captionOf(view, verdict, parts.goals.wonGoal);
  const empty = state.suggestions.length > 0 && (session?.empty ?? true) && stopped === "";
  const headline = stopped === "" ? caption : texts.engineStoppedHeadline;
  return {
    caption: empty ? texts.nothingToRunYet : headline,
    under: stopped === "" ? (asked?.question ?? under) : stopped,
    question: asked && questionTemplate(asked, state.guess),
    awaitsEngine: !session && stopped === "" && !isEngineLoaded(state.scenario),
    violated: violated && stopped === "",
    won: parts.goals.isWon,
    finish: finishTemplate(host, parts.goals),
    help:
      pointer.help || tools?.help || host.told || (session?.isComputing ? texts.programRuns : ""),
    waits: tools?.waits,
    armed: pointer.armed,
    fromHere: state.fromHere && !playing,
    starts: empty ? state.suggestions : [],
    bar: !session && stopped !== "" ? retryTemplate(state.retry) : parts.bar.template(host),
  };
}

function retryTemplate(retry: () => void): TemplateResult {
  return html`<div class="actions">
    <button class="button filled" @click=${retry}>${texts.tryAgain}</button>
  </div>`;
}

function panelTemplate(host: TemplateHost, parts: Parts): TemplateResult {
  const { script, counters, transcript, tabs, goals } = parts;
  const scenario = script.template();
  const code = parts.code.template(host.lab && tabs.selected === "code");
  const checks = checksTemplate(host, [counters.template(), transcript.template()]);
  const controls = parts.controls.template(host.lab && tabs.selected === "controls");
  const hasFailure = !goals.isWon && host.view?.violation !== undefined;
  // A player in another page shows the scenario and the checks together, without tabs.
  const content = host.lab
    ? tabs.template(
        { guide: guidePaneTemplate(host, goals), code, scenario, controls, checks },
        hasFailure,
      )
    : html`${scenario}${goals.section()}${checks}`;
  const showsGuide = host.lab && (tabs.selected === "guide" || goals.isWon);
  const peek = showsGuide
    ? guidePeekTemplate(host, goals, tabs.label(tabs.selected))
    : peekTemplate(host);
  return html`${peek}
    <aside class=${host.lab ? "panel tabbed" : "panel"} aria-label=${texts.textAndChecks}>
      <button
        class="icon-button quiet panel-close"
        aria-label=${texts.close}
        @click=${() => host.togglePanel(false)}
      >
        ${icons.close}
      </button>
      ${content}
    </aside>`;
}

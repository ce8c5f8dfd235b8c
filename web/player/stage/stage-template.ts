// The stage's markup: the caption and its controls, the drawings, one line of help, and the
// actions.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { keyed } from "lit/directives/keyed.js";
import type { CatalogueEntry } from "../../engine/interface.js";
import * as icons from "../../shared/icons.js";
import type { CurrentRun } from "../current-run.js";
import type { Dialogs } from "../dialogs/dialogs.js";
import type { Actions } from "../input/actions.js";
import type { Opener } from "../opener.js";
import type { Playback } from "../playback.js";
import type { Shell } from "../shell.js";
import type { Views } from "../views.js";
import type { Drawings } from "./drawings.js";

export interface StageDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly drawings: Drawings;
  readonly dialogs: Dialogs;
  readonly playback: Playback;
  readonly opener: Opener;
  readonly views: Views;
  readonly actions: Actions;
}

/** What the stage shows around the drawings. */
export interface StageState {
  readonly caption: string;
  readonly under: string;
  /** The answers to an open question, which replace the actions. */
  readonly question: TemplateResult | undefined;
  /** The picture is still that of the previous scenario, so it is hidden. */
  readonly awaitsEngine: boolean;
  /** The caption states the violation. */
  readonly violated: boolean;
  /** The reader has reached a goal, which may have been to cause the violation. */
  readonly won: boolean;
  /** What is offered at the end of the run. */
  readonly finish: unknown;
  readonly help: string;
  /** The notice that there has been no leader for a long time. */
  readonly waits: TemplateResult | undefined;
  readonly armed: boolean;
  readonly fromHere: boolean;
  /** Scenarios to suggest; empty unless there is no run. */
  readonly starts: readonly CatalogueEntry[];
  readonly bar: TemplateResult;
}

export function stageTemplate(deps: StageDeps, state: StageState): TemplateResult {
  const violated = deps.run.view?.violation !== undefined;
  const help = helpText(deps, state);
  const look = state.won ? "stage won" : violated ? "stage violated" : "stage";
  const verdict = state.won ? texts.wonHeadline : texts.violatedWord;
  return html`<section class=${look} aria-busy=${state.awaitsEngine} aria-label=${texts.stage}>
    <div class="caption-box">
      ${keyed(
        state.caption,
        html`<p class="caption">
            ${state.violated ? html`<span class="violated-word">${verdict}</span> ` : nothing}${state.caption}
          </p>
          <p class="under">${deps.shell.phone && help === state.waits ? help : state.under}</p>`,
      )}
      ${deps.shell.phone ? nothing : storyTemplate(deps)}
    </div>
    <div
      class="picture"
      ?inert=${state.starts.length > 0 || deps.views.mode !== "stage"}
      data-armed=${state.armed}
      @scroll=${markPage}
    >
      <div class="ring-box">
        <svg class="ring hb-picture" role="group" aria-label=${texts.cluster}></svg>
        <canvas class="moving" aria-hidden="true"></canvas>
        <p class="touch-hint">${texts.tapANode}<br />${texts.tapANodeWhy}</p>
      </div>
      <div class="rack-box">
        <svg
          class="rack hb-picture"
          role="img"
          aria-label=${deps.drawings.stage?.picture?.diagram ? texts.panels : texts.sideOfAllNodes(logTableName(deps.run))}
        ></svg>
      </div>
      <div class="diagram-hints">
        <p>${texts.tapANode} ${texts.tapANodeWhy}</p>
        ${hintButtons(deps)}
      </div>
    </div>
    <div class="space-time" ?hidden=${deps.views.mode !== "space-time"}></div>
    <div class="touch-hints" ?hidden=${deps.views.mode !== "stage"}>${hintButtons(deps)}</div>
    <div
      class="pages"
      role="group"
      aria-label=${texts.pagesOfTheStage}
      ?hidden=${deps.views.mode !== "stage"}
    >
      ${[texts.cluster, logTableName(deps.run)].map(
        (name, page) =>
          html`<button
            aria-label=${name}
            aria-current=${page === 0}
            @click=${(event: Event) => turnPage(event, page)}
          ></button>`,
      )}
    </div>
    ${state.starts.length === 0 ? nothing : emptyTemplate(deps, state.starts)}
    <div class="stage-foot">
      ${deps.shell.phone && !state.question ? storyTemplate(deps) : nothing}
      ${
        deps.shell.phone && deps.views.mode !== "stage"
          ? html`<button class="button to-stage" @click=${() => deps.views.show("stage")}>
              ${texts.stage}
            </button>`
          : nothing
      }
      ${state.finish}
      <p class="help-line" ?hidden=${deps.views.mode !== "stage"}>${help}</p>
      ${footTemplate(deps, state)}
    </div>
  </section>`;
}

/** The buttons that open the legend and the space-time view on a phone. */
function hintButtons(deps: StageDeps): TemplateResult {
  return html`<button class="plain" @click=${() => deps.dialogs.open("signs")}>
      ${texts.legendButton}
    </button>
    <button class="plain" @click=${() => deps.views.show("space-time")}>
      ${texts.spaceTime}
    </button>`;
}

/** The cards that suggest scenarios when there is no run. */
function emptyTemplate(deps: StageDeps, starts: readonly CatalogueEntry[]): TemplateResult {
  return html`<div class="starts">
    ${starts.map(
      (entry) =>
        html`<button @click=${() => deps.opener.choose(entry.text, entry.name)}>
          <strong>${entry.title}</strong><span>${entry.about}</span>
        </button>`,
    )}
  </div>`;
}

/** On a short phone screen, the cluster and the log table are two pages. Marks the visible one's
 * dot. */
function markPage(event: Event): void {
  const box = event.currentTarget;
  if (!(box instanceof HTMLElement)) return;
  const seen = box.scrollLeft > box.clientWidth / 2 ? 1 : 0;
  const dots = box.parentElement?.querySelectorAll(".pages button") ?? [];
  for (const [page, dot] of dots.entries()) dot.setAttribute("aria-current", String(page === seen));
}

/** Scrolls to a page when its dot is pressed. */
function turnPage(event: Event, page: number): void {
  const dot = event.currentTarget;
  if (!(dot instanceof HTMLElement)) return;
  const box = dot.closest(".stage")?.querySelector(".picture");
  box?.scrollTo({ left: page * box.clientWidth });
}

function helpText(deps: StageDeps, state: StageState): string | TemplateResult {
  if (state.help !== "" || state.starts.length > 0) return state.help;
  const limit = deps.run.session?.limit;
  if (limit !== undefined) return texts.runStoppedAt(limit);
  if (deps.run.view?.ended && !deps.run.clock?.playing)
    return texts.runEndsAt(`${((deps.run.clock?.now ?? 0) / 1_000_000).toFixed(3)} s`);
  if (state.question) return texts.guessFirst;
  if (deps.run.clock?.waiting) return texts.waitingForReader;
  if (deps.run.session?.recorded && !state.violated)
    return texts.recordingHelp(texts.recordingIsReadOnly);
  if (deps.run.clock?.quiet && !state.waits) return texts.quietHelpStage;
  const broke = deps.run.view?.violation?.time ?? NaN;
  if (state.violated && Math.abs((deps.run.clock?.now ?? 0) - broke) < 1)
    return texts.stoppedAtTheEvent;
  const diagram = deps.drawings.stage?.picture?.diagram;
  if (diagram?.is_space_time) return state.waits ?? texts.lanesHelp;
  if (deps.run.view?.description.shows_flows) return state.waits ?? texts.flowsHelp;
  return state.waits ?? (diagram ? texts.diagramHelp : texts.stageHelp);
}

function footTemplate(deps: StageDeps, state: StageState): TemplateResult {
  if (deps.run.session && deps.run.session.stopped !== "") {
    return html`<div class="actions">
      <button class="button filled" @click=${() => deps.actions.perform("!revive")}>
        ${texts.restartScenario}
      </button>
      <button class="button" @click=${() => deps.actions.perform("!report")}>
        ${texts.copyAReport}
      </button>
    </div>`;
  }
  if (state.question) return state.question;
  if (deps.run.view?.ended && deps.run.view.violation === undefined && !deps.run.clock?.playing) {
    return html`<div class="actions">
      ${
        deps.run.session?.recorded
          ? nothing
          : html`<button class="button filled" @click=${() => deps.actions.perform("!beyond-end")}>
              ${texts.playOn}
            </button>`
      }
      <button class="button" @click=${() => deps.actions.perform("!from-start")}>
        ${texts.fromTheStart}
      </button>
    </div>`;
  }
  if (state.fromHere) {
    return html`<div class="actions from-here">
      <button class="button filled" @click=${() => deps.playback.toggle()}>
        ${texts.playFromHere}
      </button>
      <button class="button" @click=${() => deps.actions.perform("!from-start")}>
        ${texts.fromTheStart}
      </button>
    </div>`;
  }
  return state.starts.length > 0 ? html`<div class="actions"></div>` : state.bar;
}

function storyTemplate(deps: StageDeps): TemplateResult | typeof nothing {
  const beats = deps.run.view?.beats;
  if (beats === undefined || beats.total === 0) return nothing;
  return html`<div class="story" role="group" aria-label=${texts.story}>
    <button
      class="icon-button tiny"
      aria-label=${texts.previousCaption}
      ?disabled=${beats.position < 1}
      @click=${() => deps.playback.stepCaption(-1)}
    >
      ${icons.left}
    </button>
    <span
      >${beats.position === 0 ? texts.beforeTheCaptions : texts.countOf(beats.position, beats.total)}</span
    >
    <button
      class="icon-button tiny"
      aria-label=${texts.nextCaption}
      ?disabled=${beats.position >= beats.total && !deps.run.session?.narrator.hasQueue}
      @click=${() => deps.playback.stepCaption(1)}
    >
      ${icons.right}
    </button>
  </div>`;
}

function logTableName(run: CurrentRun): string {
  return run.view?.description.protocol.rack ?? texts.logs;
}

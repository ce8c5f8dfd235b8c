// Works out what the stage shows around the picture: the caption, the line of help and the buttons.

import * as texts from "#texts";
import { html } from "lit";
import type { TemplateResult } from "lit";
import { isEngineLoaded } from "../../engine/engine.js";
import type { CurrentRun } from "../current-run.js";
import type { ActionBar } from "../input/action-bar.js";
import type { Pointer } from "../input/pointer.js";
import type { Preview } from "../input/preview.js";
import type { Tools } from "../input/tools.js";
import type { Opener } from "../opener.js";
import { captionOf } from "../panels/caption.js";
import type { Goals } from "../panels/goals.js";
import { finishTemplate } from "../panels/guide-pane.js";
import { questionTemplate } from "../panels/question.js";
import type { SidePanel } from "../panels/side-panel.js";
import type { Playback } from "../playback.js";
import type { Shell } from "../shell.js";
import type { StageState } from "./stage-template.js";

export interface StageStateDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly panel: SidePanel;
  readonly preview: Preview;
  readonly playback: Playback;
  readonly opener: Opener;
  readonly goals: Goals;
  readonly pointer: Pointer;
  readonly tools: Tools;
  readonly bar: ActionBar;
}

export function stageState(deps: StageStateDeps): StageState {
  const { run, preview, playback, opener, goals, pointer, tools, bar } = deps;
  const { session, view, clock } = run;
  const failure = session?.stopped ?? opener.failure;
  const hasFailed = failure !== "";
  const asked = playback.questions.open;
  const verdict = view ? playback.questions.verdict(view.beats) : "";
  const { caption, under, violated } = captionOf(view, verdict, goals.wonGoal);
  const isEmpty = opener.suggestions.length > 0 && (session?.empty ?? true) && !hasFailed;
  const headline = hasFailed ? texts.engineStoppedHeadline : caption;
  return {
    caption: isEmpty ? texts.nothingToRunYet : headline,
    under: hasFailed ? failure : (asked?.question ?? under),
    question: asked && questionTemplate(asked, (guess) => playback.answer(guess)),
    awaitsEngine: !session && !hasFailed && !isEngineLoaded(run.scenario),
    violated: violated && !hasFailed,
    won: goals.isWon,
    finish: finishTemplate(deps, goals),
    help:
      pointer.help || tools.help || preview.note || (session?.isComputing ? texts.programRuns : ""),
    waits: tools.waits,
    armed: pointer.armed,
    fromHere: run.isAtSharedInstant && !clock?.playing,
    starts: isEmpty ? opener.suggestions : [],
    bar: !session && hasFailed ? retryTemplate(opener) : bar.template(),
  };
}

function retryTemplate(opener: Opener): TemplateResult {
  return html`<div class="actions">
    <button class="button filled" @click=${() => opener.retry()}>${texts.tryAgain}</button>
  </div>`;
}

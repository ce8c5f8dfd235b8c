// A scenario's goals: which of them are reached, their hints and solutions, and whether the reader
// has won.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { Engine } from "../../engine/engine.js";
import { Refused } from "../../engine/guard.js";
import type { GoalView } from "../../engine/interface.js";
import type { View } from "../../engine/view.js";
import { clockText } from "../../shared/format.js";
import * as icons from "../../shared/icons.js";
import { recall, remember } from "../../shared/theme-choice.js";
import { runToVerdict } from "../code/judging.js";
import type { Exercise, GoalTemplates } from "../guide.js";
import { asksForViolation, solutionLines, tasksIn, WATCH, withSolution } from "./tasks.js";
import type { Task } from "./tasks.js";
import type { CurrentRun } from "../current-run.js";
import type { Toast } from "../dialogs/toast.js";
import type { Actions } from "../input/actions.js";
import type { Edits } from "../input/edits.js";
import type { Playback } from "../playback.js";
import type { Shell } from "../shell.js";
import type { SidePanel } from "./side-panel.js";

export interface GoalsDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly panel: SidePanel;
  readonly playback: Playback;
  readonly edits: Edits;
  readonly actions: Actions;
}

const STORAGE_KEY = "goals";
/** The browser remembers this many reached goals, the latest. */
const MOST_REMEMBERED = 500;

function rememberedGoals(): string[] {
  try {
    const list: unknown = JSON.parse(recall(STORAGE_KEY) ?? "[]");
    return Array.isArray(list) ? list.filter((item) => typeof item === "string") : [];
  } catch {
    return [];
  }
}

/** The exercise of a scenario outside the course, whose hints are in its own comments. */
function ownExercise(original: string, view: View): Exercise {
  const keyOf = (goal: string): string => `${view.description.title}: ${goal}`;
  const done = new Set(rememberedGoals());
  return {
    text: original,
    tasks: tasksIn(view.text),
    isDone: (goal) => done.has(keyOf(goal)),
    markDone(goal) {
      done.add(keyOf(goal));
      const all = new Set([...rememberedGoals(), keyOf(goal)]);
      remember(STORAGE_KEY, JSON.stringify([...all].slice(-MOST_REMEMBERED)));
    },
  };
}

export class Goals implements GoalTemplates {
  /** Whether the run has violated a check that a goal asked it to violate. */
  isViolationWanted = false;

  readonly #deps: GoalsDeps;
  /** The scenario as it was opened. */
  #original = "";
  #own: { readonly text: string; readonly exercise: Exercise } | undefined;
  /** The goals that were reached when the run was last read. */
  #reached: readonly string[] = [];
  /** For each goal, how many hints are shown. The solution counts as the last. */
  readonly #revealed = new Map<string, number>();

  constructor(deps: GoalsDeps) {
    this.#deps = deps;
  }

  /** Another scenario has been opened. */
  open(text: string): void {
    this.#original = text;
    this.#own = undefined;
    this.#reached = [];
    this.#revealed.clear();
    this.isViolationWanted = false;
  }

  /** Records the goals that have been reached since the last call, and returns them. */
  see(view: View): string[] {
    if (view.goals.length > 0 && this.#own?.text !== view.text)
      this.#own = { text: view.text, exercise: ownExercise(this.#original, view) };
    const reached = view.goals.filter((goal) => goal.reached !== undefined);
    const fresh = reached.map(({ text }) => text).filter((goal) => !this.#reached.includes(goal));
    this.#reached = reached.map(({ text }) => text);
    this.isViolationWanted = reached.some(({ line }) =>
      asksForViolation(view.text.split("\n")[line - 1] ?? ""),
    );
    for (const goal of fresh) {
      this.#exercise?.markDone(goal);
      this.#deps.toast.show(texts.goalReached(goal));
    }
    return fresh;
  }

  get #exercise(): Exercise | undefined {
    return this.#deps.panel.guide?.exercise ?? this.#own?.exercise;
  }

  get #goals(): readonly GoalView[] {
    return this.#deps.run.view?.goals ?? [];
  }

  /** The first goal that has never been reached. */
  get firstOpen(): string | undefined {
    return this.#goals.find(({ text }) => !this.#exercise?.isDone(text))?.text;
  }

  /** Whether the reader still has to work out a task: it is open, it takes more than watching, and
   * they have not asked for all of its hints. */
  get hasUnaidedTask(): boolean {
    return this.#goals.some(({ text }) => {
      const task = this.#exercise?.tasks.find(({ goal }) => goal === text);
      const isAided = (this.#revealed.get(text) ?? 0) >= Math.max(1, task?.hints.length ?? 0);
      return !this.#exercise?.isDone(text) && task?.solution !== WATCH && !isAided;
    });
  }

  /** Whether this run has reached a goal, and none is left open. */
  get isComplete(): boolean {
    return this.#reached.length > 0 && this.firstOpen === undefined;
  }

  /** Whether the run is to look like a success. */
  get isWon(): boolean {
    return (
      this.isViolationWanted || (this.isComplete && this.#deps.run.view?.violation === undefined)
    );
  }

  /** The last goal that a won run has reached; empty if the run is not won. */
  get wonGoal(): string {
    return this.isWon ? (this.#reached.at(-1) ?? "") : "";
  }

  section(): TemplateResult | typeof nothing {
    const { length } = this.#goals;
    if (length === 0) return nothing;
    return html`<section class="goals" aria-label=${texts.goals}>
      <div class="panel-head">
        <h2>${length === 1 ? texts.yourGoal : texts.yourGoals}</h2>
        <span class="summary">${texts.goalsReached(this.#reached.length, length)}</span>
      </div>
      ${this.list()}
      ${this.isComplete ? successTemplate(texts.allGoalsReached, texts.allGoalsReachedNote) : nothing}
    </section>`;
  }

  list(): TemplateResult {
    return html`<ul class="tasks">
      ${this.#goals.map((goal) => this.#goalTemplate(goal))}
    </ul>`;
  }

  #goalTemplate({ text, reached }: GoalView): TemplateResult {
    const isDone = this.#exercise?.isDone(text) ?? false;
    const task = this.#exercise?.tasks.find(({ goal }) => goal === text);
    return html`<li class=${isDone ? "task done" : "task"}>
      <span class="task-mark">${isDone ? icons.tick : nothing}</span>
      <p class="task-text">
        ${text}<span class="unseen"> (${isDone ? texts.goalDone : texts.goalOpen})</span>
      </p>
      ${
        reached === undefined
          ? html`${isDone ? html`<p class="task-note">${texts.reachedBefore}</p>` : nothing}
            ${task ? this.#helpTemplate(task) : nothing}`
          : html`<button class="task-note link" @click=${() => this.#deps.playback.seek(reached)}>
              ${texts.reachedAt(clockText(reached))}
            </button>`
      }
    </li>`;
  }

  /** One button reveals each hint, then the solution, and then runs it, so it keeps the focus. */
  #helpTemplate(task: Task): TemplateResult {
    const { goal, hints, solution } = task;
    const shown = this.#revealed.get(goal) ?? 0;
    const isSolutionShown = shown > hints.length;
    const hintLabel = shown === 0 ? texts.showAHint : texts.showAnotherHint;
    const solutionLabel = isSolutionShown ? texts.runTheSolution : texts.showTheSolution;
    const press = (): void => {
      if (isSolutionShown) this.#run(task);
      else this.#revealed.set(goal, shown + 1);
      this.#deps.shell.requestUpdate();
    };
    return html`<div class="hints" aria-live="polite">
        ${hints.slice(0, shown).map((hint, k) => html`<p><b>${texts.hintNumber(k + 1)}</b> ${hint}</p>`)}
        ${isSolutionShown ? solutionTemplate(task) : nothing}
      </div>
      ${
        shown < hints.length || solution !== ""
          ? html`<button class="task-note link" @click=${press}>
              ${shown < hints.length ? hintLabel : solutionLabel}
            </button>`
          : nothing
      }`;
  }

  #run({ solution, program }: Task): void {
    const deps = this.#deps;
    if (deps.run.session?.recorded) {
      deps.toast.show(texts.recordingIsReadOnly);
      return;
    }
    try {
      // An edit replays the run up to the cursor, which a new program would do in vain.
      if (program) deps.run.session?.seek(0);
      const text = this.#exercise?.text ?? "";
      deps.edits.replace(
        program ? Engine.with_program(text, program) : withSolution(text, solution),
      );
    } catch (error: unknown) {
      if (!(error instanceof Refused)) throw error;
      deps.toast.show(texts.solutionFails(error.diagnostics[0]?.message ?? error.message));
      return;
    }
    deps.panel.uncoverPicture();
    if (program && deps.run.session) runToVerdict(deps.run.session);
    else deps.actions.perform("!from-start");
    deps.toast.show(program ? texts.solutionIsInCodeTab : texts.solutionRuns, solution !== WATCH);
  }
}

function solutionTemplate({ solution, program }: Task): TemplateResult {
  const isWatch = solution === WATCH;
  const introduction = program ? texts.solutionIsThisProgram : texts.solutionIsTheseLines;
  const code = program ?? solutionLines(solution).join("\n");
  return html`<p>
      <b>${texts.solutionHeading}</b>
      ${isWatch ? texts.solutionIsToWatch : introduction}
    </p>
    ${isWatch ? nothing : html`<pre class="mono">${code}</pre>`}`;
}

/** The card that congratulates the reader. */
export function successTemplate(heading: string, note: string): TemplateResult {
  return html`<div class="success" role="status">
    <span class="task-mark">${icons.tick}</span>
    <strong>${heading}</strong>
    <p>${note}</p>
  </div>`;
}

// A task in a lesson: its choices or controls, the feedback on a miss, and its question once it is done.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { Refused } from "../../engine/guard.js";
import { withoutEnd } from "../../player/input/run-end.js";
import { isChallenge, WATCH, withSolution } from "../../player/panels/tasks.js";
import { explanationTemplate } from "../../player/panels/task-list.js";
import type { HappensBefore } from "../../player/player.js";
import * as icons from "../../shared/icons.js";
import * as texts from "../../texts/pages.js";
import type { Lesson, LessonTask, Step } from "../course/model.js";
import { progress } from "../course/progress.js";
import { Coach } from "../feedback/coach.js";
import type { Diagnosis } from "../feedback/coach.js";
import { missTemplate } from "./miss.js";
import { questionTemplate } from "./question.js";
import type { Reading } from "./reading.js";
import { Toolbox } from "./toolbox.js";

export class TaskView {
  readonly #lab: HappensBefore;
  readonly #lesson: Lesson;
  readonly #step: Step;
  readonly #reading: Reading;
  readonly #coach: Coach;
  readonly #toolbox: Toolbox;

  constructor(lab: HappensBefore, lesson: Lesson, step: Step, reading: Reading) {
    this.#lab = lab;
    this.#lesson = lesson;
    this.#step = step;
    this.#reading = reading;
    this.#coach = new Coach(() => lab.requestUpdate());
    this.#toolbox = new Toolbox(lab, step, (scenario) => this.#attempt(scenario));
  }

  /** What is known about the reader's run, once it has missed the current task. */
  get diagnosis(): Exclude<Diagnosis, "solved"> | undefined {
    const task = this.#diagnosable;
    const known = task && !isChallenge(task) ? this.#coach.known(this.#attemptAt(task)) : undefined;
    return known === "solved" ? undefined : known;
  }

  /** Call this after each update of the player. */
  follow(): void {
    const task = this.#diagnosable;
    const { view, clock } = this.#lab;
    if (task === undefined || view?.text !== this.#lab.scenario) return;
    const isStopped = view.showsViolation && !clock?.playing && !this.#reading.isGliding;
    const isOver = (view.ended || isStopped) && !isChallenge(task);
    if (!isOver && this.#objectionTo(task) === "") return;
    if (this.#coach.known(this.#attemptAt(task)) === undefined) this.#lab.requestUpdate();
    this.#coach.ask(this.#attemptAt(task));
  }

  /** Where Settings or the design editor is open above the task, it needs only its choices. */
  template(task: LessonTask, isPinned: boolean): unknown {
    const { goal, question } = task;
    const { goals } = this.#lab;
    const isCurrent = goal === this.#reading.goal;
    const isDone = progress.hasTask(this.#lesson, this.#step, goal);
    const state = goals.states.find((it) => it.goal === goal);
    const diagnosis = isCurrent ? this.diagnosis : undefined;
    const hasControls = !isPinned || task.choices !== undefined;
    const hasWork = isCurrent && hasControls && state?.reached === undefined;
    const body = html`${isDone && question ? this.#questionTemplate(task, question) : nothing}
    ${hasWork ? this.#controlsTemplate(task) : nothing}
    ${diagnosis ? missTemplate(diagnosis, this.#objectionTo(task), this.#againTemplate(task)) : nothing}`;
    return goals.list([goal], {
      body,
      hasExplanation: question !== undefined,
      hasObjection: diagnosis !== undefined,
      cause: this.#sentenceAbout(task),
    });
  }

  /** The lesson's own sentence about the reader's attempt, if it has one. */
  #sentenceAbout(task: LessonTask): string | undefined {
    const known = this.#coach.known(this.#attemptAt(task));
    return typeof known === "object" ? known.sentence : undefined;
  }

  /** The current task, if the reader has changed the run for it. A program and a task for watching
   * have verdicts of their own. So does a design challenge, which takes only the sentence. */
  get #diagnosable(): LessonTask | undefined {
    const reading = this.#reading;
    const { stop } = reading;
    if (stop?.kind !== "task" || !reading.isOpen(stop) || reading.hasProgram) return undefined;
    const { task } = stop;
    return this.#lab.goals.isEdited && task.solution !== WATCH ? task : undefined;
  }

  #attemptAt({ goal }: LessonTask) {
    const { text, tasks } = this.#step;
    return { scenario: this.#lab.scenario, step: { text, tasks }, goal };
  }

  #objectionTo({ goal }: LessonTask): string {
    return this.#lab.goals.states.find((it) => it.goal === goal)?.objection ?? "";
  }

  #controlsTemplate(task: LessonTask): unknown {
    // Working out what to do is the point of a challenge.
    if (!task.choices) return this.#lesson.isChallenge ? nothing : this.#toolbox.template(task);
    const onStage = withoutEnd(this.#lab.scenario);
    return html`<div class="options" role="group" aria-label=${texts.choicesOfTask}>
      ${task.choices.map(({ label, edits }) => {
        const scenario = withSolution(this.#step.text, edits);
        return html`<button
          class="option choice"
          aria-pressed=${withoutEnd(scenario) === onStage}
          @click=${() => this.#attempt(scenario)}
        >
          <span class="task-mark"></span>${label}
        </button>`;
      })}
    </div>`;
  }

  #attempt(scenario: string): void {
    try {
      this.#reading.playThrough(scenario);
    } catch (error: unknown) {
      if (!(error instanceof Refused)) throw error;
      this.#lab.say(error.message);
    }
  }

  /** Another choice replaces the last one by itself. */
  #againTemplate({ choices }: LessonTask): TemplateResult | typeof nothing {
    if (choices) return nothing;
    return html`<button class="button" @click=${() => this.#lab.goals.startOver()}>
      ${icons.again}${texts.tryAgain}
    </button>`;
  }

  #questionTemplate(task: LessonTask, question: NonNullable<LessonTask["question"]>) {
    const [lesson, step] = [this.#lesson, this.#step];
    const choose = (place: number): void => {
      progress.answerTask(lesson, step, task, place);
      this.#lab.requestUpdate();
    };
    const chosen = progress.answerToTask(lesson, step, task);
    const state = this.#lab.goals.states.find(({ goal }) => goal === task.goal);
    const explanation = explanationTemplate(state?.explanation ?? task.explanation);
    return html`<div role="group" aria-label=${texts.yourAnswerLabel}>
      ${chosen < 0 ? html`<p class="explanation">${texts.nowAnswer}</p>` : nothing}
      ${questionTemplate({ ...question, chosen, choose }, explanation)}
    </div>`;
  }
}

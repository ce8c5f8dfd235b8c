// The dialog that answers questions about a design. A player keeps it after it has closed, so that
// the user can watch one of its runs and come back for the next.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { QUESTIONS } from "../../../engine/answers.js";
import type { Question, Remedy } from "../../../engine/answers.js";
import { Refused } from "../../../engine/guard.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { Dialogs } from "../../controls/dialogs.js";
import type { Toast } from "../../controls/toast.js";
import type { Edits } from "../../controls/edits.js";
import { whenFetched } from "../../controls/lazy.js";
import type { Playback } from "../../controls/playback.js";
import type { Shell } from "../../session/shell.js";
import { asGivenSolution, givenSolutionIn, isChallenge } from "../../scenario/tasks.js";
import type { Goals } from "../tasks/goals.js";
import { OtherDesign } from "./other-design.js";
import type { NamedDesign } from "./other-design.js";
import { workTemplate } from "./report-template.js";
import type { OpenRun } from "./report-template.js";
import { SteadyAnswer } from "./steady-answer.js";
import { answerStyles } from "./styles.js";
import { whyTemplate } from "./why-template.js";
import { Work } from "./work.js";

export interface AnswersDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly dialogs: Dialogs;
  readonly playback: Playback;
  readonly edits: Edits;
  readonly goals: Goals;
}

const wording = (): Record<Question, { label: string; help: string }> => ({
  why: { label: texts.whyQuestion, help: texts.whyAnswerHelp },
  failures: { label: texts.findAFailure, help: texts.failuresAnswerHelp },
  capacity: { label: texts.capacityQuestion, help: texts.capacityAnswerHelp },
  compare: { label: texts.compareQuestion, help: texts.compareAnswerHelp },
});

export class Answers {
  readonly #deps: AnswersDeps;
  readonly #works = new Map<Question, Work>();
  readonly #other = new OtherDesign(() => this.#forgetComparison());
  readonly #steady = new SteadyAnswer(() => this.#deps.shell.requestUpdate());
  /** The names of the runs that have been opened from these answers, by their scenarios. */
  readonly #opened = new Map<string, string>();
  /** The scenario that the answers are about. */
  #design = "";
  /** How far they cover its run. One without an end may be watched for longer. */
  #coveredUs = 0;
  #question: Question = "failures";
  /** The time of the data error that the user has asked about. */
  #errorUs: number | undefined;
  #problem = "";

  constructor(deps: AnswersDeps) {
    this.#deps = deps;
    deps.shell.adoptStyle(answerStyles);
  }

  /** Chooses the question that the dialog opens with. The time of a data error may follow it. */
  about(subject: string): this {
    const [asked, time] = subject.split(" ");
    this.#errorUs = time === undefined ? undefined : Number(time);
    this.#question = QUESTIONS.find((question) => question === asked) ?? "failures";
    return this;
  }

  start(): Promise<void> {
    const { scenario, clock } = this.#deps.run;
    // The dialog covers the picture, and the workers need the cores.
    clock?.pause();
    // An error belongs to the run that is shown, even if that was opened from these answers.
    const isOpened = this.#opened.has(scenario) && this.#errorUs === undefined;
    const isSame = scenario === this.#design && this.#lengthToCover() <= this.#coveredUs;
    if (isSame || (isOpened && scenario !== this.#design)) this.#show(this.#question);
    else this.#startOver();
    return Promise.resolve();
  }

  stop(): void {
    for (const work of this.#works.values()) work.stop();
    this.#steady.release();
  }

  template(): TemplateResult {
    const work = this.#works.get(this.#question);
    const tab = (question: Question): TemplateResult =>
      html`<button aria-pressed=${question === this.#question} @click=${() => this.#show(question)}>
        ${wording()[question].label}
      </button>`;
    return html`<div class="applies" role="group" aria-label=${texts.answerQuestions}>
        ${QUESTIONS.map(tab)}
      </div>
      ${this.#openedTemplate()}
      <p class="dim ${this.#question}-help">${wording()[this.#question].help}</p>
      ${this.#question === "compare" ? this.#other.template(this.#design, (other) => this.#ask(other)) : nothing}
      ${this.#problem === "" ? nothing : html`<p role="alert">${this.#problem}</p>`}
      ${work ? this.#workTemplate(work) : nothing}`;
  }

  #workTemplate(work: Work): TemplateResult {
    const openRun: OpenRun = (run, timeUs) => this.#openRun(work, run, timeUs);
    if (this.#question !== "why") return workTemplate(work, this.#steady, openRun);
    const apply = (remedy: Remedy): void => this.#apply(remedy);
    return whyTemplate(work, this.#steady, { openRun, apply }, this.#errorUs);
  }

  #apply({ title, scenario }: Remedy): void {
    const { run, edits, dialogs, toast, goals } = this.#deps;
    const challenge = goals.exercise?.tasks.find(isChallenge);
    const isNewHelp = challenge !== undefined && givenSolutionIn(scenario) === undefined;
    // Undo must lead back to the design, and not to a run that was being watched.
    if (run.scenario !== this.#design && !this.#replace(this.#design, 0)) return;
    try {
      edits.replace(isNewHelp ? asGivenSolution(scenario, challenge.goal) : scenario);
    } catch (error: unknown) {
      this.#report(error);
      return;
    }
    dialogs.close();
    toast.show((isNewHelp ? texts.appliedRemedyAsSolution : texts.appliedRemedy)(title), true);
  }

  #openedTemplate(): TemplateResult | typeof nothing {
    const { run, dialogs } = this.#deps;
    const name = this.#opened.get(run.scenario);
    if (name === undefined || run.scenario === this.#design) return nothing;
    const goBack = (): void => {
      if (this.#replace(this.#design, 0)) dialogs.close();
    };
    return html`<div class="opened-run">
      <p>${texts.watchingOpenedRun(name)}</p>
      <button class="button" @click=${goBack}>${texts.backToYourScenario}</button>
      <button class="button" @click=${() => this.#startOver()}>${texts.askAboutThisRun}</button>
    </div>`;
  }

  #startOver(): void {
    this.stop();
    this.#works.clear();
    this.#opened.clear();
    this.#design = this.#deps.run.scenario;
    this.#coveredUs = this.#lengthToCover();
    this.#show(this.#question);
  }

  #lengthToCover(): number {
    return this.#deps.run.session?.lengthToAnswer() ?? 0;
  }

  /** Only the question that is shown is worked on. */
  #show(question: Question): void {
    const { shell, toast } = this.#deps;
    this.stop();
    this.#question = question;
    this.#problem = "";
    this.#works.get(question)?.start();
    if (question === "compare")
      whenFetched(toast, this.#other.loadChoices(), () => shell.requestUpdate());
    else if (!this.#works.has(question)) this.#ask();
    shell.requestUpdate();
  }

  #ask(other?: NamedDesign): void {
    this.stop();
    const update = (): void => this.#deps.shell.requestUpdate();
    try {
      const work = other
        ? new Work(
            "compare",
            [this.#design, other.text],
            [texts.thisDesignName, other.name],
            this.#coveredUs,
            update,
          )
        : new Work(this.#question, [this.#design], [], this.#coveredUs, update);
      this.#works.set(this.#question, work);
      work.start();
    } catch (error: unknown) {
      this.#report(error);
    }
  }

  #forgetComparison(): void {
    this.stop();
    this.#works.delete("compare");
    this.#problem = "";
    this.#deps.shell.requestUpdate();
  }

  #openRun(work: Work, id: number, timeUs?: number): void {
    const { run, dialogs, toast } = this.#deps;
    if (timeUs !== undefined) {
      run.clock?.pause();
      if (this.#replace(this.#design, timeUs)) dialogs.close();
      return;
    }
    const [name, scenario, watchFromUs] = work.scenario(id);
    if (!this.#replace(scenario, watchFromUs)) return;
    this.#opened.set(run.scenario, name);
    dialogs.close();
    run.clock?.play();
    toast.show(texts.openedRun(name), true);
  }

  /** Replaces the player's scenario by an edit that can be undone, and returns whether that worked. */
  #replace(scenario: string, timeUs: number): boolean {
    const { edits, playback } = this.#deps;
    try {
      // An edit replays up to the playhead.
      playback.seek(0);
      if (scenario !== this.#design) edits.watch(scenario);
      else if (scenario !== this.#deps.run.scenario) edits.replace(scenario);
      playback.seek(timeUs);
      return true;
    } catch (error: unknown) {
      this.#report(error);
      return false;
    }
  }

  #report(error: unknown): void {
    const first = error instanceof Refused ? error.diagnostics[0] : undefined;
    this.#problem = first
      ? texts.errorAt(first.line, first.column, `${first.message} ${first.hint}`)
      : texts.answerBrokeOff(error instanceof Error ? error.message : String(error));
    this.#deps.shell.requestUpdate();
  }
}

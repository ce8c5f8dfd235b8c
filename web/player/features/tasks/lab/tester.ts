// Tests the program on stage against its task's stage of the Raft lab. A pass completes the task, and
// a failing run replaces the one on stage.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { Engine } from "../../../../engine/engine.js";
import { runToVerdict } from "../../../session/judging.js";
import { codeOf } from "../../../scenario/program.js";
import type { CurrentRun } from "../../../session/current-run.js";
import type { Edits } from "../../../controls/edits.js";
import { singleClick } from "../../../controls/fields.js";
import type { Goals } from "../goals.js";
import {
  asGivenSolution,
  givenSolutionIn,
  isTaskNote,
  labStageOf,
} from "../../../scenario/tasks.js";
import type { Task } from "../../../scenario/tasks.js";
import type { Shell } from "../../../session/shell.js";
import { labStyles, statusTemplate } from "./status.js";
import { Sweep } from "./sweep.js";
import { isProgramLine, keywordIn } from "../../../../shared/scenario-line.js";

export interface LabTesterDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly edits: Edits;
}

export class LabTester {
  readonly #deps: LabTesterDeps;
  readonly #goals: Goals;
  /** The latest test, for as long as its program is on stage. */
  #sweep: Sweep | undefined;
  /** The scenario in which its failure was shown. */
  #failing: string | undefined;

  constructor(deps: LabTesterDeps, goals: Goals) {
    this.#deps = deps;
    this.#goals = goals;
    deps.shell.adoptStyle(labStyles);
  }

  /** The task that names a stage, if there is one. */
  get task(): Task | undefined {
    return this.#goals.exercise?.tasks.find(labStageOf);
  }

  get isTesting(): boolean {
    return this.#sweep?.isOver === false;
  }

  /** Whether the program on stage has passed every seed. */
  get hasPassed(): boolean {
    return this.#sweep?.hasPassed ?? false;
  }

  start(): void {
    const { run, shell } = this.#deps;
    const stage = this.task && labStageOf(this.task);
    if (stage === undefined) return;
    this.discard();
    run.clock?.pause();
    const sweep: Sweep = new Sweep(stage, codeOf(run.scenario), () => {
      if (sweep === this.#sweep && sweep.isOver) this.#finish(sweep);
      shell.requestUpdate();
    });
    this.#sweep = sweep;
    shell.requestUpdate();
  }

  /** Ends the test and forgets its result. */
  discard(): void {
    const sweep = this.#sweep;
    this.#sweep = undefined;
    this.#failing = undefined;
    sweep?.stop();
  }

  /** A result says nothing about another program. */
  follow(scenario: string): void {
    if (this.#sweep && this.#sweep.program !== codeOf(scenario)) this.discard();
  }

  /** The task's own scenario with the program on stage. No other change is part of the answer. */
  get answer(): string {
    return Engine.with_program(this.#goals.exercise?.text ?? "", codeOf(this.#deps.run.scenario));
  }

  /** One button starts and stops the test, so that it keeps the focus. */
  button(look: "filled" | "", start = () => this.start()): TemplateResult {
    const press = (): void => (this.isTesting ? this.#sweep?.stop() : start());
    return html`<button class="button ${look}" @click=${singleClick(press)}>
      ${this.isTesting ? texts.stopLabTest : texts.startLabTest}
    </button>`;
  }

  status(): TemplateResult {
    const passed = this.task && this.#goals.exercise?.solvedWith?.(this.task.goal);
    const hasPassedBefore = passed === codeOf(this.#deps.run.scenario);
    return statusTemplate(this.#sweep, hasPassedBefore, this.isTesting ? nothing : this.#wayBack());
  }

  /** A link to the failure, or else out of a shrunk run, which ends too early for corrected code. */
  #wayBack(): TemplateResult | typeof nothing {
    const { scenario, view, session } = this.#deps.run;
    const failing = this.#failing;
    if (session?.isComputing) return nothing;
    if (failing !== undefined) {
      const isShown = scenario === failing && (view?.violation !== undefined || view?.ended);
      return isShown ? nothing : link(texts.showLabFailure, () => this.#play(failing));
    }
    const given = givenSolutionIn(scenario);
    const own = given === undefined ? this.answer : asGivenSolution(this.answer, given);
    const isOwn = Engine.with_program(scenario, "") === Engine.with_program(own, "");
    return isOwn ? nothing : link(texts.showLabScenario, () => this.#play(own));
  }

  #finish({ failure, smallest }: Sweep): void {
    if (failure === undefined) {
      this.#goals.reassess();
      return;
    }
    this.#failing = asTask(smallest ?? failure.scenario, this.#deps.run.scenario);
    this.#play(this.#failing);
  }

  #play(scenario: string): void {
    const { run, edits } = this.#deps;
    // An edit replays the run up to the cursor, which would be in vain.
    run.session?.seek(0);
    edits.replace(scenario);
    run.whenOpen(runToVerdict);
  }
}

const link = (label: string, press: () => void): TemplateResult =>
  html`<button class="plain link" @click=${press}>${label}</button>`;

/** A failing run with the title, the tasks and the program of the `current` scenario. The shrinker's
 * `expect` lines are left out, because they would excuse the violation. */
function asTask(failing: string, current: string): string {
  const own = current.split(/\r?\n/);
  const lines = [
    ...own.filter((line) => keywordIn(line) === "scenario" || givenSolutionIn(line) !== undefined),
    ...failing
      .split("\n")
      .filter((line) => line !== "" && !["|", "scenario", "expect"].includes(keywordIn(line))),
    "",
    ...own.filter((line) => keywordIn(line) === "goal" || isTaskNote(line)),
    "",
    ...own.filter(isProgramLine),
  ];
  return `${lines.join("\n")}\n`;
}

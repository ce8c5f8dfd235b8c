// The work on one question: it hands the inquiry's runs to workers, and can stop and continue.

import type { Drawing, Inquiry, Question, Report, RunScenario } from "../../../engine/answers.js";
import { buildFor, exportsOf } from "../../../engine/builds.js";
import { guarded } from "../../../engine/guard.js";
import { startRunners } from "./runners.js";
import type { Runner } from "./runners.js";

export interface Progress {
  readonly stage: string;
  /** From 0 to 1. It never falls. */
  readonly share: number;
  readonly runs: number;
}

/** Most results only add a row to a folded table, so they need not be shown one by one. */
const REPORT_EVERY_MS = 250;

export class Work {
  report: Report;
  progress: Progress = { stage: "", share: 0, runs: 0 };
  /** Why the work broke off, if it did. */
  problem: string | undefined;

  readonly #design: string;
  readonly #inquiry: Inquiry;
  readonly #onChange: () => void;
  /** The runs in progress, and the share of each that has been played. */
  readonly #playing = new Map<number, number>();
  /** The idle workers, which wait for a result that may call for more runs. */
  readonly #idle: (() => void)[] = [];
  #drawn: { key: string; drawings: Drawing[] } | undefined;
  #isRunning = false;
  /** When the report was made, and whether results have come in since. */
  #reportedMs = -Infinity;
  #hasNews = false;
  /** Settles when the workers of the latest start have gone. */
  #finished: Promise<void> = Promise.resolve();

  /** Throws `Refused` if a design has errors. */
  constructor(
    question: Question,
    designs: [string, ...string[]],
    names: string[],
    shownUs: number,
    onChange: () => void,
  ) {
    [this.#design] = designs;
    const build = exportsOf(buildFor(this.#design));
    this.#inquiry = guarded(
      () => new build.Inquiry(question === "why" ? "remedies" : question, designs, names, shownUs),
    );
    this.#onChange = onChange;
    this.report = this.#inquiry.report();
    this.#noteProgress();
  }

  get isRunning(): boolean {
    return this.#isRunning && this.report.partial;
  }

  scenario(run: number): RunScenario {
    return this.#inquiry.scenario(run);
  }

  /** The history of each data error. */
  histories(width: number): Drawing[] {
    const key = `${width} ${this.report.data_errors.map((it) => it.time_us).join(" ")}`;
    if (this.#drawn?.key !== key) this.#drawn = { key, drawings: this.#inquiry.histories(width) };
    return this.#drawn.drawings;
  }

  /** Plays the runs that are still missing. */
  start(): void {
    this.#isRunning = true;
    this.problem = undefined;
    this.#finished = this.#finished.then(() => this.#playAll());
    this.#onChange();
  }

  /** Each worker ends its slice and hands in what it has. */
  stop(): void {
    this.#isRunning = false;
    this.#onChange();
  }

  async #playAll(): Promise<void> {
    if (!this.isRunning) return;
    const runners = await startRunners(this.#design);
    await Promise.all(runners.map((runner) => this.#employ(runner)));
    this.#playing.clear();
    if (this.problem === undefined) this.#update(true);
  }

  /** Returns whether another stage has begun. */
  #noteProgress(): boolean {
    const [urgent = -1] = this.#inquiry.wanted();
    const [stage, share, runs] = this.#inquiry.progress(this.#playing.get(urgent) ?? 0);
    const before = this.progress;
    this.progress = { stage, share: Math.max(before.share, share), runs };
    return stage !== before.stage;
  }

  #update(isLast = false): void {
    const isDue = this.#noteProgress() || performance.now() - this.#reportedMs >= REPORT_EVERY_MS;
    if (this.#hasNews && (isDue || isLast)) {
      this.report = guarded(() => this.#inquiry.report());
      this.#reportedMs = performance.now();
      this.#hasNews = false;
    }
    this.#onChange();
  }

  async #employ(runner: Runner): Promise<void> {
    try {
      while (this.#isRunning) {
        const run = this.#inquiry.wanted().find((it) => !this.#playing.has(it));
        if (run !== undefined) await this.#play(runner, run);
        else if (this.#playing.size === 0) break;
        else await new Promise<void>((resolve) => this.#idle.push(resolve));
      }
    } catch (error: unknown) {
      this.problem = error instanceof Error ? error.message : String(error);
      this.stop();
    }
    runner.dismiss();
    this.#wake();
  }

  #wake(): void {
    for (const resume of this.#idle.splice(0)) resume();
  }

  async #play(runner: Runner, run: number): Promise<void> {
    this.#playing.set(run, 0);
    let answer = await runner.ask({ kind: "begin", job: this.#inquiry.job(run) });
    while ("share" in answer) {
      this.#playing.set(run, answer.share);
      this.#update();
      const isWanted = this.#isRunning && this.#inquiry.wanted().includes(run);
      answer = await runner.ask({ kind: isWanted ? "play" : "stop" });
    }
    this.#inquiry.record(run, answer.observation);
    this.#playing.delete(run);
    this.#hasNews = true;
    this.#wake();
    this.#update();
  }
}

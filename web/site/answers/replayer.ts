// Replays answers one at a time in a worker, so that a stranger's scenario or program cannot hang
// the page.

import { buildFor, loadBuild } from "../../engine/engine.js";
import { firstWorker } from "../../engine/worker-client.js";
import type { WorkerClient } from "../../engine/worker-client.js";
import { labStageOf, tasksIn } from "../../player/scenario/tasks.js";
import * as texts from "../../texts/pages.js";
import type { Attempt, Miss, Success } from "../feedback/diagnose.js";
import type { Answer, Replayed } from "./replay.js";
import type { Request, Response } from "./respond.js";

/** `problem` says why the answer could not be played. */
export type Outcome = Replayed | { readonly problem: string };

export type Client = Pick<WorkerClient<Request, Response>, "ask" | "dismiss">;

const LIMIT_SECONDS = 60;
/** A stage of the Raft lab takes many runs. */
const LAB_LIMIT_SECONDS = 1_200;

async function startWebWorker(engine: Request): Promise<Client> {
  const { default: url } = await import("./replay-worker.ts?worker&url");
  return (await firstWorker<Request, Response>(url, engine))[0];
}

/** Wait for one result before asking for the next. */
export class Replayer {
  readonly #start: (engine: Request) => Promise<Client>;
  #worker: Client | undefined;

  /** `start` starts a worker, and has it answer its first request. */
  constructor(start = startWebWorker) {
    this.#start = start;
  }

  /** Rejects if the engine or the worker cannot be started, which is no fault of the answer. */
  async replay(answer: Answer): Promise<Outcome> {
    const isLab = tasksIn(answer.source).some(labStageOf);
    // The small engine could not read an original of another protocol.
    const own = buildFor(answer.scenario);
    const build = own === "happens_before" || isLab ? buildFor(answer.source) : own;
    const engine = { build, module: await loadBuild(build) };
    const worker = await this.#started(engine);
    try {
      const seconds = isLab ? LAB_LIMIT_SECONDS : LIMIT_SECONDS;
      const { replayed, refusal = "" } = await this.#ask(worker, { ...engine, answer }, seconds);
      return replayed ?? { problem: texts.answerIsInvalid(refusal) };
    } catch (error: unknown) {
      return { problem: error instanceof Error ? error.message : String(error) };
    }
  }

  /** Rejects if the attempt cannot be played. */
  async diagnose(attempt: Attempt): Promise<Miss | Success> {
    const build = buildFor(attempt.step.text);
    const engine = { build, module: await loadBuild(build) };
    const worker = await this.#started(engine);
    const { verdict, refusal } = await this.#ask(worker, { ...engine, attempt }, LIMIT_SECONDS);
    if (verdict === undefined) throw new Error(refusal);
    return verdict;
  }

  async #ask(worker: Client, request: Request, seconds: number): Promise<Response> {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const late = new Promise<never>((_resolve, reject) => {
      timer = setTimeout(() => reject(new Error(texts.replayTooLong(seconds))), seconds * 1000);
    });
    try {
      return await Promise.race([worker.ask(request), late]);
    } catch (error: unknown) {
      // The worker is still busy, or its engine is in an unknown state.
      this.dismiss();
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  /** Frees the worker's memory. The next replay starts another. */
  dismiss(): void {
    this.#worker?.dismiss();
    this.#worker = undefined;
  }

  async #started(engine: Request): Promise<Client> {
    if (this.#worker) await this.#worker.ask(engine);
    else this.#worker = await this.#start(engine);
    return this.#worker;
  }
}

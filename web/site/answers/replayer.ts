// Replays answers one at a time in a worker, so that a stranger's scenario or program cannot hang
// the page.

import { buildFor, loadBuild } from "../../engine/engine.js";
import { firstWorker } from "../../engine/worker-client.js";
import type { WorkerClient } from "../../engine/worker-client.js";
import { labStageOf, tasksIn } from "../../player/panels/tasks.js";
import * as texts from "../../texts/pages.js";
import type { Answer, Replayed } from "./replay.js";
import type { Request, Response } from "./replay-worker.js";

/** `problem` says why the answer could not be played. */
export type Outcome = Replayed | { readonly problem: string };

const LIMIT_SECONDS = 60;
/** A stage of the Raft lab takes many runs. */
const LAB_LIMIT_SECONDS = 600;

export class Replayer {
  #worker: WorkerClient<Request, Response> | undefined;

  /** Rejects if the engine or the worker cannot be started, which is no fault of the answer. Wait for
   * one replay before asking for the next. */
  async replay(answer: Answer): Promise<Outcome> {
    const isLab = tasksIn(answer.source).some(labStageOf);
    const seconds = isLab ? LAB_LIMIT_SECONDS : LIMIT_SECONDS;
    // The small engine could not read an original of another protocol.
    const own = buildFor(answer.scenario);
    const build = own === "happens_before" || isLab ? buildFor(answer.source) : own;
    const engine = { build, module: await loadBuild(build) };
    const worker = await this.#started(engine);
    let timer: number | undefined;
    const late = new Promise<never>((_resolve, reject) => {
      const expire = (): void => reject(new Error(texts.replayTooLong(seconds)));
      timer = window.setTimeout(expire, seconds * 1000);
    });
    try {
      const { replayed, refusal = "" } = await Promise.race([
        worker.ask({ ...engine, answer }),
        late,
      ]);
      return replayed ?? { problem: texts.answerIsInvalid(refusal) };
    } catch (error: unknown) {
      // The worker is still busy, or its engine is in an unknown state.
      this.dismiss();
      return { problem: error instanceof Error ? error.message : String(error) };
    } finally {
      window.clearTimeout(timer);
    }
  }

  /** Frees the worker's memory. The next replay starts another. */
  dismiss(): void {
    this.#worker?.dismiss();
    this.#worker = undefined;
  }

  async #started(engine: Request): Promise<WorkerClient<Request, Response>> {
    if (this.#worker) await this.#worker.ask(engine);
    else {
      const { default: url } = await import("./replay-worker.ts?worker&url");
      [this.#worker] = await firstWorker<Request, Response>(url, engine);
    }
    return this.#worker;
  }
}

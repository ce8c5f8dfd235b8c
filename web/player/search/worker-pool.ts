// Who does the work of a search: workers, all with the same engine, compiled once, else the page
// itself, in slices.

import * as texts from "#texts";
import { buildFor, exportsOf, runsProgram } from "../../engine/builds.js";
import { guarded, loadEngine } from "../../engine/engine.js";
import { answer } from "./explore-job.js";
import type { Answer, Request } from "./explore-job.js";
import type { Beginning } from "./explore-worker.js";
import { begun, firstWorker } from "../../engine/worker-client.js";
import type { WorkerClient } from "../../engine/worker-client.js";

/** Someone who answers one request after the other. */
export interface Searcher {
  /** How long a request should take, ms. */
  readonly sliceMs: number;
  ask(request: Request): Promise<Answer>;
  dismiss(): void;
}

const WORKER_SLICE_MS = 100;
const PAGE_SLICE_MS = 10;

/** The page itself; between two slices it draws and listens. */
function pageSearcher(text: string): Searcher {
  const explorer = new (exportsOf(buildFor(text)).Explorer)(text);
  return {
    sliceMs: PAGE_SLICE_MS,
    ask: (request) =>
      new Promise((resolve, reject) => {
        setTimeout(() => {
          try {
            resolve(guarded(() => answer(explorer, request)));
          } catch (error: unknown) {
            reject(error instanceof Error ? error : new Error(texts.engineStopped));
          }
        });
      }),
    dismiss: () => undefined,
  };
}

/** Workers for a text, one core left to the page; without workers, the page itself. */
export async function startWorkerPool(text: string): Promise<Searcher[]> {
  try {
    const beginning: Beginning = { build: buildFor(text), module: await loadEngine(text), text };
    const { default: url } = await import("./explore-worker.ts?worker&url");
    const [first, start] = await firstWorker<Beginning | Request, Answer>(url, beginning);
    const more = Math.max(1, (navigator.hardwareConcurrency || 2) - 1) - 1;
    const others = await Promise.allSettled(
      Array.from({ length: more }, () => begun<Beginning | Request, Answer>(start, beginning)),
    );
    // Where one does not begin the others work all the same.
    const there = others.flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
    return [first, ...there].map(searcherOf);
  } catch (error: unknown) {
    // One run of a program cannot be divided into slices, and may take very long.
    if (runsProgram(text)) throw new Error(texts.searchNeedsWorkers, { cause: error });
    return [pageSearcher(text)];
  }
}

function searcherOf(worker: WorkerClient<Beginning | Request, Answer>): Searcher {
  return {
    sliceMs: WORKER_SLICE_MS,
    ask: (request) => worker.ask(request),
    dismiss: () => worker.dismiss(),
  };
}

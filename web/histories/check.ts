// Runs checks in a worker, or on the main thread if workers are unavailable. A check runs in
// slices, so that it can be stopped and resumed with a larger budget.

import * as texts from "#texts";
import { firstWorker, paced } from "../engine/worker-client.js";
import type {
  Asking,
  Choices,
  Log,
  LogReading,
  Look,
  Picture,
  Progress,
  Unreadable,
} from "./interface.js";
import { compileModule } from "../engine/wasm-module.js";
import { whenBuilt } from "../engine/when-built.js";
import { Job } from "./job.js";
import type { Answer, Request } from "./job.js";
import { Rows } from "./rows.js";
import type { Beginning } from "./worker.js";

/** The initial step budget, and the factor by which each `raise` multiplies it. */
const STEPS_MAX = 20_000_000;
const RAISE_FACTOR = 5;
const FIRST_STEPS = 20_000;
const FILE_BYTES_MAX = 256 * 1024 * 1024;
const WORKER_SLICE_MS = 80;
const PAGE_SLICE_MS = 12;

/** Answers requests, either in a worker or on the main thread. */
interface Backend {
  readonly sliceMs: number;
  ask(request: Request): Promise<Answer>;
  dismiss(): void;
}

/** What a check has found so far. */
export interface Found {
  readonly picture: Picture;
  readonly rows: Rows;
}

/** The error for a file that cannot be parsed. */
export class BadFile extends Error {
  readonly unreadable: Unreadable | undefined;
  /** Whether the file is a log with vector clocks. */
  readonly isLog: boolean;

  constructor(message: string, unreadable?: Unreadable, isLog = false) {
    super(message);
    this.unreadable = unreadable;
    this.isLog = isLog;
  }
}

/** Runs one check at a time. */
export class Check {
  #backend: Backend | undefined;
  /** Resolves to the backend. It is set from the moment the backend starts until `dismiss`. */
  #starting: Promise<Backend> | undefined;
  #last: Promise<unknown> = Promise.resolve();
  #stepsMax = STEPS_MAX;
  #stopped = false;
  /** The formats and models that the checker supports. */
  choices: Choices = { formats: [], models: [] };

  /**
   * Opens a history for checking, or returns the recording of a log with vector clocks. Throws
   * `BadFile`.
   */
  async open(file: File, asking: Asking): Promise<Log | undefined> {
    if (file.size > FILE_BYTES_MAX) throw new BadFile(texts.fileTooLarge(file.name));
    this.#stepsMax = STEPS_MAX;
    const stepsMax = this.#stepsMax;
    return (await this.#read({ kind: "open", file, stepsMax, asking })).log;
  }

  /** Reads a log with vector clocks using the given options. Throws `BadFile`. */
  async readLog(file: File, reading: LogReading): Promise<Log | undefined> {
    return (await this.#read({ kind: "log", file, reading })).log;
  }

  async #read(request: Request): Promise<Answer> {
    this.#starting ??= startBackend();
    const starting = this.#starting;
    const backend = await starting;
    if (starting !== this.#starting) throw new Error("The check was cancelled.");
    this.#backend = backend;
    const answer = await this.#ask(request);
    const { unreadable, isLog } = answer;
    this.choices = answer.choices ?? this.choices;
    if (unreadable) throw new BadFile(unreadable.reason, unreadable, isLog);
    return answer;
  }

  /** Runs until the history is decided, the budget runs out, or `stop` is called. */
  async run(onProgress: (progress: Progress) => void): Promise<void> {
    this.#stopped = false;
    let most = FIRST_STEPS;
    while (!this.#stopped) {
      const begunMs = performance.now();
      const { progress } = await this.#ask({ kind: "advance", most });
      if (progress === undefined) return;
      onProgress(progress);
      if (progress.done) return;
      most = paced(most, performance.now() - begunMs, this.#backend?.sliceMs ?? PAGE_SLICE_MS);
    }
  }

  /** Stops the run after the current slice. */
  stop(): void {
    this.#stopped = true;
  }

  /** Raises the budget, so that `run` can resume where it stopped. */
  async raise(): Promise<void> {
    this.#stepsMax *= RAISE_FACTOR;
    await this.#ask({ kind: "raise", stepsMax: this.#stepsMax });
  }

  /** Fetches the results so far. */
  async found(): Promise<Found> {
    const { picture, columns } = await this.#ask({ kind: "picture" });
    if (picture === undefined) throw new Error(texts.checkerSilent);
    return { picture, rows: new Rows(columns ?? []) };
  }

  /** The rows of a key in linearization order, or in the order that gets furthest. */
  async order(key: number): Promise<Uint32Array> {
    return (await this.#ask({ kind: "order", key })).order ?? new Uint32Array(0);
  }

  async look(row: number): Promise<Look | undefined> {
    return (await this.#ask({ kind: "look", row })).look;
  }

  dismiss(): void {
    this.#stopped = true;
    // If the backend is still starting, terminate it as soon as it is ready.
    void this.#starting?.then(
      (backend) => backend.dismiss(),
      () => undefined,
    );
    this.#starting = undefined;
    this.#backend = undefined;
    // The last request will never be answered, so later ones must not wait for it.
    this.#last = Promise.resolve();
  }

  /** Sends a request once all earlier requests have finished. */
  #ask(request: Request): Promise<Answer> {
    const backend = this.#backend;
    if (backend === undefined) return Promise.reject(new Error("No check is running."));
    const answered = this.#last.then(
      () => backend.ask(request),
      () => backend.ask(request),
    );
    this.#last = answered;
    return answered;
  }
}

async function startBackend(): Promise<Backend> {
  await whenBuilt();
  const { checker, init, wasmUrl } = await import("./module.js");
  const module = await compileModule(wasmUrl);
  try {
    const beginning: Beginning = { module };
    const { default: url } = await import("./worker.ts?worker&url");
    const [worker] = await firstWorker<Beginning | Request, Answer>(url, beginning);
    return {
      sliceMs: WORKER_SLICE_MS,
      ask: (request) => worker.ask(request),
      dismiss: () => worker.dismiss(),
    };
  } catch {
    await init({ module_or_path: module });
    const job = new Job(checker);
    return {
      sliceMs: PAGE_SLICE_MS,
      ask: (request) => nextTurn().then(() => job.answer(request)),
      dismiss: () => undefined,
    };
  }
}

function nextTurn(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve));
}

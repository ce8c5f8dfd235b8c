// The check of one file after the other: asks a worker, or the page itself where there are none,
// slice by slice, so that it can be stopped and allowed more. Decides nothing.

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

/** Operations tried before the verdict is unknown, and how many times that more is spent then. */
const STEPS_MAX = 20_000_000;
const SPEND_MORE = 5;
const FIRST_STEPS = 20_000;
const LONGEST_BYTES = 256 * 1024 * 1024;
const WORKER_SLICE_MS = 80;
const PAGE_SLICE_MS = 12;

/** Who answers. */
interface Hand {
  readonly sliceMs: number;
  ask(request: Request): Promise<Answer>;
  dismiss(): void;
}

/** What a check has found so far. */
export interface Found {
  readonly picture: Picture;
  readonly rows: Rows;
}

/** The file cannot be read. */
export class BadFile extends Error {
  readonly unreadable: Unreadable | undefined;
  /** It is a log with vector clocks. */
  readonly isLog: boolean;

  constructor(message: string, unreadable?: Unreadable, isLog = false) {
    super(message);
    this.unreadable = unreadable;
    this.isLog = isLog;
  }
}

/** One check at a time. */
export class Check {
  #hand: Hand | undefined;
  /** Whoever answers, from when on it is hired until it is dismissed. */
  #hired: Promise<Hand> | undefined;
  #last: Promise<unknown> = Promise.resolve();
  #stepsMax = STEPS_MAX;
  #stopped = false;
  /** All that a history can be read as. */
  choices: Choices = { formats: [], models: [] };

  /** Opens a file: of a log with vector clocks that is all. Throws `BadFile`. */
  async open(file: File, asking: Asking): Promise<Log | undefined> {
    if (file.size > LONGEST_BYTES) throw new BadFile(texts.fileTooLarge(file.name));
    this.#stepsMax = STEPS_MAX;
    const stepsMax = this.#stepsMax;
    return (await this.#read({ kind: "open", file, stepsMax, asking })).log;
  }

  /** Reads a log with vector clocks in another way; throws `BadFile`. */
  async readLog(file: File, reading: LogReading): Promise<Log | undefined> {
    return (await this.#read({ kind: "log", file, reading })).log;
  }

  async #read(request: Request): Promise<Answer> {
    this.#hired ??= hire();
    const hired = this.#hired;
    const hand = await hired;
    if (hired !== this.#hired) throw new Error("The check was cancelled.");
    this.#hand = hand;
    const answer = await this.#ask(request);
    const { unreadable, isLog } = answer;
    this.choices = answer.choices ?? this.choices;
    if (unreadable) throw new BadFile(unreadable.reason, unreadable, isLog);
    return answer;
  }

  /** Goes on until it is decided, the budget is spent, or it is stopped. */
  async run(told: (progress: Progress) => void): Promise<void> {
    this.#stopped = false;
    let most = FIRST_STEPS;
    while (!this.#stopped) {
      const begunMs = performance.now();
      const { progress } = await this.#ask({ kind: "advance", most });
      if (progress === undefined) return;
      told(progress);
      if (progress.done) return;
      most = paced(most, performance.now() - begunMs, this.#hand?.sliceMs ?? PAGE_SLICE_MS);
    }
  }

  /** Ends the run after its slice. */
  stop(): void {
    this.#stopped = true;
  }

  /** Allows more; `run` goes on where it stopped. */
  async raise(): Promise<void> {
    this.#stepsMax *= SPEND_MORE;
    await this.#ask({ kind: "raise", stepsMax: this.#stepsMax });
  }

  /** What is known. */
  async found(): Promise<Found> {
    const { picture, columns } = await this.#ask({ kind: "picture" });
    if (picture === undefined) throw new Error(texts.checkerSilent);
    return { picture, rows: new Rows(columns ?? []) };
  }

  /** The rows of a key in an order that explains it, or comes furthest. */
  async order(key: number): Promise<Uint32Array> {
    return (await this.#ask({ kind: "order", key })).order ?? new Uint32Array(0);
  }

  async look(row: number): Promise<Look | undefined> {
    return (await this.#ask({ kind: "look", row })).look;
  }

  dismiss(): void {
    this.#stopped = true;
    // Who is still on the way goes when it comes.
    void this.#hired?.then(
      (hand) => hand.dismiss(),
      () => undefined,
    );
    this.#hired = undefined;
    this.#hand = undefined;
    // What it was asked last has no answer.
    this.#last = Promise.resolve();
  }

  /** One request after the other. */
  #ask(request: Request): Promise<Answer> {
    const hand = this.#hand;
    if (hand === undefined) return Promise.reject(new Error("No check is running."));
    const answered = this.#last.then(
      () => hand.ask(request),
      () => hand.ask(request),
    );
    this.#last = answered;
    return answered;
  }
}

async function hire(): Promise<Hand> {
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

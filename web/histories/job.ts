// Handles the requests of a check. It runs in a worker, or on the main thread if workers are
// unavailable. The caller decides how long each slice is.

import type {
  Asking,
  Checker,
  CheckerModule,
  Choices,
  Log,
  LogReading,
  Look,
  Picture,
  Progress,
  Unreadable,
} from "./interface.js";
import type { Column } from "./rows.js";

/** A request to the checker. */
export type Request =
  | {
      readonly kind: "open";
      readonly file: Blob;
      readonly stepsMax: number;
      readonly asking: Asking;
    }
  | { readonly kind: "log"; readonly file: Blob; readonly reading: LogReading }
  | { readonly kind: "advance"; readonly most: number }
  | { readonly kind: "raise"; readonly stepsMax: number }
  | { readonly kind: "picture" }
  | { readonly kind: "order"; readonly key: number }
  | { readonly kind: "look"; readonly row: number };

/** The reply to a request. */
export interface Answer {
  readonly unreadable?: Unreadable;
  /** Whether the file is a log with vector clocks. */
  readonly isLog?: boolean;
  readonly log?: Log;
  readonly choices?: Choices;
  readonly progress?: Progress;
  readonly picture?: Picture;
  /** The per-operation data, in the order that the `Rows` constructor expects. */
  readonly columns?: Column[];
  readonly order?: Uint32Array;
  readonly look?: Look;
}

/** Answers requests for one check at a time. */
export class Job {
  readonly #module: CheckerModule;
  #checker: Checker | undefined;

  constructor(module: CheckerModule) {
    this.#module = module;
  }

  async answer(request: Request): Promise<Answer> {
    try {
      return await this.#answer(request);
    } catch (error: unknown) {
      // A panic reaches JavaScript as a trap; the module has kept its message.
      if (!(error instanceof WebAssembly.RuntimeError)) throw error;
      throw new Error(this.#module.take_panic_message() ?? error.message, { cause: error });
    }
  }

  async #answer(request: Request): Promise<Answer> {
    if (request.kind === "open") return this.#open(request);
    if (request.kind === "log") return this.#log(await bytesOf(request.file), request.reading);
    if (this.#checker === undefined) throw new Error("No history is open.");
    return answered(this.#checker, request);
  }

  async #open({ file, stepsMax, asking }: Extract<Request, { kind: "open" }>): Promise<Answer> {
    this.#checker?.free();
    this.#checker = undefined;
    const bytes = await bytesOf(file);
    const choices = this.#module.choices();
    return orUnreadable({ choices }, () => {
      const text = this.#module.decode(bytes);
      if (asking.format === undefined && this.#module.is_log(text)) return this.#log(bytes, {});
      this.#checker = new this.#module.Checker(text, stepsMax, JSON.stringify(asking));
      return { choices };
    });
  }

  #log(bytes: Uint8Array, { parser, delimiter, execution }: LogReading): Answer {
    const isLog = true;
    return orUnreadable({ isLog }, () => ({
      isLog,
      log: this.#module.read_log(this.#module.decode(bytes), parser, delimiter, execution),
    }));
  }
}

const bytesOf = async (file: Blob): Promise<Uint8Array> => new Uint8Array(await file.arrayBuffer());

/** Calls `read`, and turns a parse error into an answer instead of throwing it. */
function orUnreadable(otherwise: Answer, read: () => Answer): Answer {
  try {
    return read();
  } catch (error: unknown) {
    if (isUnreadable(error)) return { ...otherwise, unreadable: error };
    throw error;
  }
}

function isUnreadable(error: unknown): error is Unreadable {
  return typeof error === "object" && error !== null && "reason" in error && "line" in error;
}

function answered(checker: Checker, request: Exclude<Request, { kind: "open" | "log" }>): Answer {
  if (request.kind === "advance") return { progress: checker.advance(request.most) };
  if (request.kind === "picture") return { picture: checker.picture(), columns: checker.columns() };
  if (request.kind === "order") return { order: checker.order(request.key) };
  if (request.kind === "raise") {
    checker.raise(request.stepsMax);
    return {};
  }
  const look = checker.look(request.row);
  return look === undefined ? {} : { look };
}

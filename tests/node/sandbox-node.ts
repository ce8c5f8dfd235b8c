// Drives one instance of the JavaScript sandbox for a test.
import { loadSandbox } from "../../web/engine/sandbox/index.js";
import { compileModule } from "../../web/engine/wasm-module.js";
import start, { Sandbox } from "../../web/generated/nodes_engine.js";
import engineUrl from "../../web/generated/nodes_engine_bg.wasm?url";

interface Input {
  monotonicUs: number;
  wallUs: number;
  boot?: { source: string; seed: string; disk: string[] };
  line?: string;
  timer?: true;
  synced?: number;
}

interface Output {
  lines: string[];
  logs: string[];
  writes: string[];
  show?: [string, string][];
  unfinished?: string;
  work: number;
  nextTimerUs?: number;
  error?: { message: string; line?: number };
}

await start({ module_or_path: await compileModule(engineUrl) });

/** A sandbox with the usual limits, except for these. */
export const createSandbox = (limits?: Record<string, number>): Promise<Sandbox> =>
  loadSandbox({ Sandbox }, limits);

export class TestNode {
  /** The output of the latest step. */
  last: Output;
  readonly #sandbox: Sandbox;
  readonly #id: number;
  #nowUs = 0;

  constructor(sandbox: Sandbox, source: string, options: { seed?: string; disk?: string[] } = {}) {
    this.#sandbox = sandbox;
    this.#id = sandbox.create();
    this.last = this.step({ boot: { source, seed: "0000000000000001", disk: [], ...options } });
  }

  step(input: Partial<Input>): Output {
    const text = JSON.stringify({ monotonicUs: this.#nowUs, wallUs: this.#nowUs, ...input });
    this.last = JSON.parse(this.#sandbox.step(this.#id, text));
    return this.last;
  }

  /** Advances the clocks to the earliest timer and runs it. */
  timer(): Output {
    this.#nowUs = this.last.nextTimerUs ?? this.#nowUs;
    return this.step({ timer: true });
  }

  drop(): void {
    this.#sandbox.drop(this.#id);
  }
}

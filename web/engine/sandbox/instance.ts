// One node: runs its steps, and explains why it ended.

import { Effects, type StepEffects } from "./effects.js";
import { count, KIB, type Limits, MIB, size, Stop } from "./limits.js";
import { asFunction, filesOf, lineIn, PROGRAM } from "./program.js";
import { type Host, QuickJs, Thrown, type Value } from "./quickjs.js";
import type { Template } from "./template.js";
import { Timers } from "./timers.js";

export interface Input {
  monotonicUs: number;
  wallUs: number;
  boot?: { source: string; seed: string; disk: string[] };
  line?: string;
  timer?: true;
  synced?: number;
}

export interface Failure {
  message: string;
  line?: number;
}

export interface Output extends StepEffects {
  nextTimerUs?: number;
  work: number;
  error?: Failure;
}

/** QuickJS is asked to stop when this much work is left, because it then knows the exact line. */
const WORK_RESERVE = 2_000_000;
/** The charge for the host's part in a call from the guest. */
const HOST_CALL_WORK = 200;
/** The boot step gets extra work, so that a node can read a full disk. */
const WORK_PER_RECORD = 2_000;
const WORK_PER_DISK_CHARACTER = 20;
const MAX_DELAY_US = 2 ** 31 * 1000;

export class Instance implements Host {
  readonly #vm: QuickJs;
  readonly #entries: Template["entries"];
  readonly #limits: Limits;
  readonly #effects: Effects;
  readonly #timers: Timers;
  /** Rejected promises without a handler, by their address. `origin` holds a stack trace. */
  readonly #rejections = new Map<number, { promise: Value; reason: Value; origin?: Value }>();
  #input: Input = { monotonicUs: 0, wallUs: 0 };
  #sourceLines = 0;
  #refreshesFields = false;

  constructor(template: Template, limits: Limits) {
    this.#vm = new QuickJs(template.module, this);
    this.#vm.restore(template.snapshot);
    this.#entries = template.entries;
    this.#limits = limits;
    this.#effects = new Effects(limits);
    this.#timers = new Timers(limits);
  }

  get memoryBytes(): number {
    return this.#vm.memoryBytes;
  }

  /** Runs one step. `sharedBytes` is what is left of the memory of all nodes. */
  step(input: Input, sharedBytes: number): Output {
    const { workPerStep, stackWords, memoryBytes } = this.#limits;
    const ownBytes = memoryBytes - this.memoryBytes;
    const allowed = (input.boot?.disk ?? []).reduce(
      (sum, record) => sum + WORK_PER_RECORD + WORK_PER_DISK_CHARACTER * record.length,
      workPerStep + WORK_RESERVE,
    );
    const used = (): number => allowed - this.#vm.api.work_left.value;
    this.#input = input;
    this.#vm.allow(allowed, stackWords, Math.min(ownBytes, sharedBytes));
    try {
      this.#run(input);
    } catch (cause: unknown) {
      const work = used();
      const effects = this.#effects.take();
      return { ...effects, work, error: this.#explain(cause, sharedBytes < ownBytes) };
    }
    const output: Output = { ...this.#effects.take(), work: used() };
    if (this.#timers.nextUs !== undefined) output.nextTimerUs = this.#timers.nextUs;
    return output;
  }

  clockUs(wall: boolean): number {
    return wall ? this.#input.wallUs : this.#input.monotonicUs;
  }

  shouldInterrupt(): boolean {
    return this.#vm.api.work_left.value < WORK_RESERVE;
  }

  called([operation, first, second, third]: Value[]): void {
    const vm = this.#vm;
    const name = vm.readString(operation);
    const text = (): string => {
      const result = vm.readString(first);
      vm.api.work_left.value -= result.length;
      return result;
    };
    vm.api.work_left.value -=
      HOST_CALL_WORK + (name.endsWith("Timer") ? this.#timers.size >> 6 : 0);
    switch (name) {
      case "stdout":
      case "stderr":
        return this.#effects[name].write(text());
      case "append":
        return this.#effects.append(text());
      case "show":
        return this.#effects.show(vm.readString(first, 64), vm.readString(second, KIB));
      case "refresh":
        this.#refreshesFields = true;
        return undefined;
      case "setTimer": {
        const delayUs = Math.min(Math.max(Math.round(vm.readNumber(second)) || 0, 0), MAX_DELAY_US);
        const zeroDelay = delayUs === 0 || vm.readNumber(third) === 1;
        return this.#timers.set(vm.readNumber(first), this.#input.monotonicUs + delayUs, zeroDelay);
      }
      case "clearTimer":
        return this.#timers.clear(vm.readNumber(first));
      default:
        throw new Stop(`The node called process.exit(${vm.readNumber(first)}).`);
    }
  }

  rejected(promise: Value, reason: Value, handled: boolean): void {
    const vm = this.#vm;
    const address = vm.api.qjs_get_value_ptr(promise);
    const earlier = this.#rejections.get(address);
    this.#rejections.delete(address);
    if (earlier) vm.free(...Object.values(earlier));
    if (handled) vm.free(promise, reason);
    else if (vm.api.qjs_is_error(reason)) this.#rejections.set(address, { promise, reason });
    else this.#rejections.set(address, { promise, reason, origin: vm.api.qjs_new_error() });
  }

  #run({ boot, line, timer, synced, monotonicUs }: Input): void {
    const vm = this.#vm;
    const enter = (entry: keyof Template["entries"], ...values: Value[]): void => {
      vm.free(vm.call(this.#entries[entry], ...values));
      vm.runJobs();
    };
    if (boot) {
      this.#sourceLines = boot.source.trimEnd().split("\n").length;
      for (const record of boot.disk) this.#effects.countRecord(record);
      for (const { name, code } of filesOf(boot.source))
        enter("define", vm.string(name), vm.evaluate(asFunction(code), PROGRAM));
      enter("boot", vm.string(boot.seed), vm.string(JSON.stringify(boot.disk)));
    } else if (line !== undefined) {
      enter("line", vm.string(line));
    } else if (synced !== undefined) {
      enter("synced", vm.api.qjs_new_number(synced));
    } else if (timer) {
      const id = this.#timers.takeDue(monotonicUs);
      if (id !== undefined) enter("timer", vm.api.qjs_new_number(id));
    }
    if (this.#refreshesFields && this.#rejections.size === 0) enter("refresh");
    this.#timers.endStep();
    const [unhandled] = this.#rejections.values();
    if (unhandled) throw new Thrown(unhandled.reason);
    if (this.shouldInterrupt()) throw new Stop();
  }

  /** The sentence for the counter that has run out, if one has. */
  #exhausted(sharedMemory: boolean): string | undefined {
    const { workPerStep, memoryBytes, totalMemoryBytes } = this.#limits;
    if (this.#vm.api.pages_left.value < 0)
      return sharedMemory
        ? tooMuchMemory(totalMemoryBytes)
        : `The node needs more than ${size(memoryBytes)} of memory.`;
    if (this.#vm.api.stack_left.value < 0)
      return "The node ran out of stack. Look for endless recursion or very deeply nested data.";
    if (this.shouldInterrupt())
      return `The node did more than ${count(workPerStep)} units of work in one step. Look for an endless loop.`;
    return undefined;
  }

  #explain(cause: unknown, sharedMemory: boolean): Failure {
    const vm = this.#vm;
    let message = this.#exhausted(sharedMemory) ?? (cause instanceof Stop ? cause.message : "");
    let line: number | undefined;
    const lineOf = (error: Value): number | undefined =>
      vm.api.qjs_is_error(error)
        ? lineIn(vm.readString(vm.property(error, "stack"), 16 * KIB))
        : undefined;
    vm.allow(2 * WORK_RESERVE, this.#limits.stackWords / 10, MIB);
    try {
      if (cause instanceof Thrown) {
        const rejection = [...this.#rejections.values()].find((r) => r.reason === cause.value);
        const kind = rejection ? "Unhandled promise rejection:" : "Uncaught";
        line = lineOf(rejection?.origin ?? cause.value);
        message ||= `${kind} ${vm.readString(vm.call(this.#entries.describe, cause.value), KIB)}`;
      } else {
        // A trap leaves the frames of QuickJS in place, so a new error records where it happened.
        line = lineOf(vm.api.qjs_new_error());
      }
    } catch {
      // The instance may have been stopped in any state, and a thrown value may have hostile getters.
    }
    message ||=
      cause instanceof Thrown
        ? "The node threw a value that cannot be printed."
        : "The JavaScript engine failed while it ran the node.";
    // The empty token is the end of the source.
    if (message.endsWith("SyntaxError: unexpected token in expression: ''"))
      message = "The program ends too early. Look for a bracket that is never closed.";
    return line === undefined ? { message } : { message, line: Math.min(line, this.#sourceLines) };
  }
}

export const tooMuchMemory = (limit: number): string =>
  `All nodes together need more than ${size(limit)} of memory.`;

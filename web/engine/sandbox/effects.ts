// Collects what a node prints, logs, writes and shows, and enforces the limits on those. This is done
// outside the guest, where a program cannot interfere with it.

import { count, type Limits, size, Stop } from "./limits.js";
import { byteLength } from "./quickjs.js";

export interface StepEffects {
  lines: string[];
  logs: string[];
  writes: string[];
  show?: [string, string][];
  /** The start of what is on standard output after the last line feed, for a diagnosis. */
  unfinished?: string;
}

const QUOTED_CHARACTERS = 200;

/** Standard output or standard error. */
class Stream {
  #lines: string[] = [];
  #unfinished = "";
  #bytes = 0;
  readonly #name: string;
  readonly #maxLines: number;
  readonly #maxBytes: number;

  constructor(name: string, maxLines: number, maxBytes: number) {
    this.#name = name;
    this.#maxLines = maxLines;
    this.#maxBytes = maxBytes;
  }

  write(text: string): void {
    this.#bytes += byteLength(text);
    if (this.#bytes > this.#maxBytes) this.#stop(size(this.#maxBytes));
    const parts = text.split("\n", this.#maxLines + 2);
    const rest = parts.pop() ?? "";
    for (const part of parts) {
      if (this.#lines.length >= this.#maxLines) this.#stop(`${count(this.#maxLines)} lines`);
      this.#lines.push(this.#unfinished + part);
      this.#unfinished = "";
    }
    this.#unfinished += rest;
  }

  /** The start of the unfinished line, in whole characters. */
  get unfinished(): string {
    return this.#unfinished.slice(0, QUOTED_CHARACTERS).replaceAll(/\p{Surrogate}/gu, "");
  }

  /** Returns the finished lines. An unfinished line counts towards the step that finishes it. */
  take(): string[] {
    const lines = this.#lines;
    this.#lines = [];
    if (lines.length > 0) this.#bytes = byteLength(this.#unfinished);
    return lines;
  }

  #stop(amount: string): never {
    throw new Stop(`The node wrote more than ${amount} to ${this.#name} in one step.`);
  }
}

export class Effects {
  readonly stdout: Stream;
  readonly stderr: Stream;
  readonly #limits: Limits;
  readonly #fields = new Map<string, string>();
  #fieldsChanged = false;
  #writes: string[] = [];
  #diskRecords = 0;
  #diskBytes = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
    this.stdout = new Stream("standard output", limits.linesPerStep, limits.lineBytesPerStep);
    this.stderr = new Stream("its log", limits.logsPerStep, limits.logBytesPerStep);
  }

  /** Counts a record that is on the disk. */
  countRecord(record: string): void {
    const { diskRecords, diskBytes } = this.#limits;
    this.#diskRecords += 1;
    this.#diskBytes += byteLength(record);
    if (this.#diskRecords > diskRecords || this.#diskBytes > diskBytes)
      throw new Stop(
        `The node's disk is full. It holds at most ${count(diskRecords)} records and ${size(diskBytes)}.`,
      );
  }

  append(record: string): void {
    const { writesPerStep } = this.#limits;
    if (this.#writes.length >= writesPerStep)
      throw new Stop(`The node appended more than ${count(writesPerStep)} records in one step.`);
    this.countRecord(record);
    this.#writes.push(record);
  }

  show(name: string, value: string): void {
    const { shownFields } = this.#limits;
    if (this.#fields.get(name) === value) return;
    if (!this.#fields.has(name) && this.#fields.size >= shownFields)
      throw new Stop(`The node shows more than ${shownFields} fields.`);
    this.#fields.set(name, value);
    this.#fieldsChanged = true;
  }

  /** Returns the effects of the step that has just ended. */
  take(): StepEffects {
    const effects: StepEffects = {
      lines: this.stdout.take(),
      logs: this.stderr.take(),
      writes: this.#writes,
    };
    if (this.#fieldsChanged) effects.show = [...this.#fields];
    const { unfinished } = this.stdout;
    if (unfinished.trim() !== "") effects.unfinished = unfinished;
    this.#writes = [];
    this.#fieldsChanged = false;
    return effects;
  }
}

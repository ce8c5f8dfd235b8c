// The file that holds a learner's progress and code. Its format is in
// docs/reference/assignments-and-grading.md.

import * as texts from "../../texts/pages.js";
import { isVersion, readProof, VERSION } from "./proof.js";
import type { Proof } from "./proof.js";

export interface ProgressFile {
  readonly version: number;
  readonly name: string;
  /** When it was exported, in ISO 8601; may be empty. */
  readonly exported: string;
  /** The words of the chosen option, by lesson. */
  readonly predictions: ReadonlyMap<string, string>;
  /** The completed tasks, by key. Those done before proofs were kept have none. */
  readonly tasks: ReadonlyMap<string, Proof | null>;
  /** Programs, by the step's key. */
  readonly code: ReadonlyMap<string, string>;
}

/** Why a file cannot be used, in words for the user. */
export class BadFile extends Error {}

const FORMAT = "happens-before progress";
/** More than a browser's storage can hold. */
const LARGEST_MB = 10;
const MOST_ENTRIES = 10_000;
/** As for the scenario in a link. */
const LONGEST_TEXT = 400_000;
export const LONGEST_NAME = 100;
const LONGEST_QUOTE = 80;
/** The field `format` comes first, so it is within this many bytes. */
const START_BYTES = 200;

export function progressText(progress: ProgressFile): string {
  const { version, name, exported, predictions, tasks, code } = progress;
  const file = {
    format: FORMAT,
    version,
    name,
    exported,
    predictions: Object.fromEntries(predictions),
    tasks: Object.fromEntries(tasks),
    code: Object.fromEntries(code),
  };
  return `${JSON.stringify(file, undefined, 2)}\n`;
}

/** Throws `BadFile`, whose message names the file and the cause. */
export async function readProgressFile(file: File): Promise<ProgressFile> {
  try {
    if (file.size > LARGEST_MB * 1e6) throw new BadFile(texts.fileTooLarge(LARGEST_MB));
    return progressIn(decoded(new Uint8Array(await file.arrayBuffer())));
  } catch (error: unknown) {
    const cause = error instanceof BadFile ? error.message : texts.fileUnreadable;
    throw new BadFile(texts.badFile(file.name, cause));
  }
}

/** Whether a file begins like a progress file, in UTF-8 or UTF-16, even if it cannot be used. */
export async function resemblesProgressFile(file: Blob): Promise<boolean> {
  return (await file.slice(0, START_BYTES).text()).replaceAll("\0", "").includes(FORMAT);
}

function decoded(bytes: Uint8Array): string {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw new BadFile(texts.fileNotUtf8);
  }
}

function progressIn(text: string): ProgressFile {
  const { format, version, name, exported, predictions, tasks, code } = fieldsOf(text);
  if (format !== FORMAT) throw new BadFile(texts.notAProgressFile);
  if (!isVersion(version)) throw new BadFile(texts.badField("version"));
  if (version > VERSION) throw new BadFile(texts.fileIsNewer);
  if (typeof name !== "string" || name.length > LONGEST_NAME)
    throw new BadFile(texts.badName(LONGEST_NAME));
  const date = new Date(typeof exported === "string" ? exported : "");
  return {
    version,
    name: name.replaceAll(/[\s\p{Cc}]+/gu, " ").trim(),
    exported: Number.isNaN(date.getTime()) ? "" : date.toISOString(),
    predictions: mapOf("predictions", predictions, readText),
    tasks: mapOf("tasks", tasks, (task) => readTask(task, version)),
    code: mapOf("code", code, readText),
  };
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

function fieldsOf(text: string): Record<string, unknown> {
  if (text.trim() === "") throw new BadFile(texts.fileIsEmpty);
  // JSON has no NUL characters, but UTF-16 that is read as UTF-8 is full of them.
  if (text.includes("\0")) throw new BadFile(texts.fileNotUtf8);
  try {
    const value: unknown = JSON.parse(text.trim());
    return isRecord(value) ? value : {};
  } catch (error: unknown) {
    if (!text.includes(FORMAT)) return {};
    throw new BadFile(texts.fileIsDamaged(error instanceof Error ? error.message : ""));
  }
}

const readText = (value: unknown): string | undefined =>
  typeof value === "string" && value.length <= LONGEST_TEXT ? value : undefined;

function readTask(value: unknown, version: number): Proof | null | undefined {
  if (value === null) return null;
  const proof = readProof(value, version);
  const isSmall = proof && proof.patch.length <= MOST_ENTRIES;
  return isSmall && JSON.stringify(proof).length <= LONGEST_TEXT ? proof : undefined;
}

function mapOf<T>(
  field: string,
  value: unknown,
  read: (entry: unknown) => T | undefined,
): Map<string, T> {
  if (!isRecord(value)) throw new BadFile(texts.badField(field));
  const keys = Object.keys(value);
  if (keys.length > MOST_ENTRIES) throw new BadFile(texts.tooManyEntries(field, MOST_ENTRIES));
  return new Map(
    keys.map((key) => {
      const entry = read(value[key]);
      if (entry === undefined)
        throw new BadFile(texts.badEntry(field, key.slice(0, LONGEST_QUOTE)));
      return [key, entry];
    }),
  );
}

// The file that holds a learner's progress, programs and designs. Its format is in
// docs/reference/assignments-and-grading.md.

import { readDesign } from "../../player/features/design/saved-designs.js";
import type { StoredDesign } from "../../player/features/design/saved-designs.js";
import { isSlot, readVersion, STEP_CODE } from "../../shared/versions.js";
import type { Version } from "../../shared/versions.js";
import * as texts from "../../texts/pages.js";
import { readAsked } from "./asked.js";
import type { Asked } from "./asked.js";
import { readPlace } from "./places.js";
import type { Place } from "./places.js";
import { isVersion, readProof, VERSION } from "./proof.js";
import type { Proof } from "./proof.js";

/** What a learner has done in the course. */
export interface Achieved {
  /** The words of the chosen option, by lesson. */
  readonly predictions: ReadonlyMap<string, string>;
  /** The completed tasks, by key. Those done before proofs were kept have none. */
  readonly tasks: ReadonlyMap<string, Proof | null>;
  /** The words of the first answer to a task's question, by the task's key. */
  readonly answers: ReadonlyMap<string, string>;
  /** The keys of the tasks that have been watched. */
  readonly watched: ReadonlySet<string>;
  /** The keys of the tasks that were done in a release that did not record steps. */
  readonly doneEarlier: ReadonlySet<string>;
  /** The keys of the steps that have been reached. */
  readonly reached: ReadonlySet<string>;
}

export interface ProgressFile extends Achieved {
  readonly version: number;
  readonly name: string;
  /** When it was exported, in ISO 8601; may be empty. */
  readonly exported: string;
  /** When each prediction was last asked, by lesson. */
  readonly reviews: ReadonlyMap<string, Asked>;
  readonly places: ReadonlyMap<string, Place>;
  /** Typed texts, by slot. */
  readonly versions: ReadonlyMap<string, readonly Version[]>;
  readonly designs: ReadonlyMap<string, StoredDesign>;
  /** The goals that were reached outside the course, and whether that took the given solution. */
  readonly goals: ReadonlyMap<string, boolean>;
}

/** Why a file cannot be used, in words for the user. */
export class BadFile extends Error {}

const FORMAT = "happens-before progress";
/** More than a browser's storage can hold. */
const LARGEST_MB = 10;
const MOST_ENTRIES = 10_000;
/** Of one text. Only imports give it more than ten. */
const MOST_VERSIONS = 1000;
/** As for the scenario in a link. */
const LONGEST_TEXT = 400_000;
export const LONGEST_NAME = 100;
const LONGEST_QUOTE = 80;
/** The field `format` comes first, so it is within this many bytes. */
const START_BYTES = 200;

export function progressText(progress: ProgressFile): string {
  const code = [...progress.versions].flatMap(([slot, [latest]]) =>
    latest && slot.startsWith(STEP_CODE) ? [[slot.slice(STEP_CODE.length), latest.text]] : [],
  );
  const file = { format: FORMAT, ...progress, code: Object.fromEntries(code) };
  return `${JSON.stringify(file, plainly, 2)}\n`;
}

function plainly(_key: string, value: unknown): unknown {
  if (value instanceof Map) return Object.fromEntries(value);
  return value instanceof Set ? [...value] : value;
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
  const fields = fieldsOf(text);
  const { format, version, name, exported } = fields;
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
    ...achievedOf(fields, version),
    reviews: mapOf("reviews", fields["reviews"] ?? {}, readAsked),
    places: mapOf("places", fields["places"] ?? {}, readPlace),
    versions: typedTextsOf(fields),
    designs: mapOf("designs", fields["designs"] ?? {}, readDesign),
    goals: mapOf("goals", fields["goals"] ?? {}, (it) =>
      typeof it === "boolean" ? it : undefined,
    ),
  };
}

/** A file of an earlier release has only predictions and tasks. */
function achievedOf(fields: Record<string, unknown>, version: number): Achieved {
  const predictions = mapOf("predictions", fields["predictions"], readText);
  const tasks = mapOf("tasks", fields["tasks"], (task) => readTask(task, version));
  const done = [...tasks].flatMap(([key, proof]) => (proof?.answer === "" ? [] : key));
  return {
    predictions,
    tasks,
    answers: mapOf("answers", fields["answers"] ?? {}, readText),
    watched: setOf("watched", fields["watched"] ?? []),
    doneEarlier: setOf("doneEarlier", fields["doneEarlier"] ?? done),
    reached: setOf("reached", fields["reached"] ?? []),
  };
}

/** A file of an earlier release has only the latest program of each step, without a date. */
function typedTextsOf({ versions, code }: Record<string, unknown>): Map<string, Version[]> {
  if (versions !== undefined) return mapOf("versions", versions, readVersions);
  const programs = [...mapOf("code", code, readText)].filter(([, text]) => text !== "");
  return new Map(programs.map(([step, text]) => [STEP_CODE + step, [{ text, savedMs: 0 }]]));
}

function readVersions(value: unknown, slot: string): Version[] | undefined {
  if (!isSlot(slot) || !Array.isArray(value) || value.length > MOST_VERSIONS) return undefined;
  const versions = value.flatMap((it) => readVersion(it) ?? []);
  return versions.length === value.length ? versions : undefined;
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
  read: (entry: unknown, key: string) => T | undefined,
): Map<string, T> {
  if (!isRecord(value)) throw new BadFile(texts.badField(field));
  const keys = Object.keys(value);
  if (keys.length > MOST_ENTRIES) throw new BadFile(texts.tooManyEntries(field, MOST_ENTRIES));
  return new Map(
    keys.map((key) => {
      const entry = read(value[key], key);
      if (entry === undefined)
        throw new BadFile(texts.badEntry(field, key.slice(0, LONGEST_QUOTE)));
      return [key, entry];
    }),
  );
}

function setOf(field: string, value: unknown): Set<string> {
  if (!Array.isArray(value) || !value.every((it): it is string => typeof it === "string"))
    throw new BadFile(texts.badField(field));
  return new Set(value);
}

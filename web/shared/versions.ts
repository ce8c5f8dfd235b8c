// The keeper of all typed text: programs, scenarios and designs, valid or not. Each text has a slot,
// which holds its latest version and several earlier ones. Only what the user has changed gets here.

import { erase, fieldsOf, isStored, keysAfter, parsed, read, write } from "./store.js";

export interface Version {
  readonly text: string;
  /** When it was last changed. It is at most `UNDATED` if that was not recorded. */
  readonly savedMs: number;
}

export const UNDATED = 1;
/** The slot of a program for a step of the course, of one for a workload, and of a scenario or design. */
export const [STEP_CODE, OWN_CODE, SCENARIO] = ["code.", "own-code.", "scenario."];

const KEY = "versions.";
const MOST_VERSIONS = 10;
/** Typing that goes on leaves one version for each period of this length. */
const PERIOD_MS = 600_000;
/** An edit that deletes more characters than this leaves the version before it. */
const SMALL_DELETION = 40;

export const isSlot = (name: string): boolean =>
  [STEP_CODE, OWN_CODE, SCENARIO].some((kind) => name.startsWith(kind));

/** Earlier releases stored a program under its slot's name, and one that it had replaced beside it. */
const formerKeys = (slot: string): string[] => [slot, `replaced.${slot}`];

export function readVersion(value: unknown): Version | undefined {
  const { text, savedMs } = fieldsOf(value);
  const isDate = typeof savedMs === "number" && new Date(savedMs).getTime() >= 0;
  return typeof text === "string" && isDate ? { text, savedMs } : undefined;
}

/** Each text once, the latest first. The order in which they are given makes no difference. */
function sorted(versions: readonly Version[]): Version[] {
  return versions
    .toSorted(
      (a, b) =>
        b.savedMs - a.savedMs || b.text.length - a.text.length || (a.text < b.text ? -1 : 1),
    )
    .filter(({ text }, place, all) => all.findIndex((it) => it.text === text) === place);
}

/** By slot: what was last read from storage, because every frame asks. */
const known = new Map<string, { json: string | undefined; versions: Version[] }>();

function storedIn(slot: string): Version[] {
  const json = read(KEY + slot);
  let entry = known.get(slot);
  if (entry === undefined || entry.json !== json) {
    const versions = Object.values(fieldsOf(parsed(json))).flatMap((it) => readVersion(it) ?? []);
    known.set(slot, (entry = { json, versions }));
  }
  const former = formerKeys(slot).flatMap((key, age) => {
    const text = read(key);
    return text ? { text, savedMs: UNDATED - age } : [];
  });
  return [...entry.versions, ...former];
}

/** The versions in these slots, the latest first. */
export const versionsOf = (...slots: readonly string[]): Version[] =>
  sorted(slots.flatMap(storedIn));

/** The slots of these kinds that hold anything. */
export function slotsOf(...kinds: readonly string[]): string[] {
  const slots = kinds.flatMap((kind) =>
    [KEY + kind, ...formerKeys(kind)].flatMap(keysAfter).map((name) => kind + name),
  );
  return [...new Set(slots)].toSorted();
}

function store(slot: string, versions: readonly Version[]): void {
  if (versions.length > 0) write(KEY + slot, JSON.stringify(versions));
  else erase(KEY + slot);
  if (isStored(KEY + slot)) for (const key of formerKeys(slot)) erase(key);
}

/** Makes a text the slot's latest version. `before` is the text that was edited to get it. Returns false
 * if the browser has refused to store it. */
export function keep(slot: string, text: string, before?: string): boolean {
  const versions = versionsOf(slot);
  const [latest] = versions;
  if (text.trim() === "" || text === latest?.text) return isStored(KEY + slot);
  // It is the latest even if the clock has been set back.
  const version = { text, savedMs: Math.max(Date.now(), (latest?.savedMs ?? 0) + 1) };
  const others = versions.filter((it) => it.text !== text);
  const isNew = others.length === versions.length;
  const replaces = isNew && latest && latest.text === before && continues(latest, version);
  const earlier = replaces ? others.slice(1) : others;
  const isFull = isNew && !replaces && versions.length >= MOST_VERSIONS;
  const dropped = isFull ? leastDistinct(earlier, text) : undefined;
  store(slot, [version, ...earlier.filter((it) => it !== dropped)]);
  return isStored(KEY + slot);
}

/** Whether a version follows the one before so closely that it can take its place. */
function continues(before: Version, after: Version): boolean {
  const periodOf = ({ savedMs }: Version): number => Math.floor(savedMs / PERIOD_MS);
  const mayDelete = Math.min(SMALL_DELETION, before.text.length / 2);
  return periodOf(before) === periodOf(after) && deleted(before.text, after.text) <= mayDelete;
}

/** How many characters of a text lie between what it shares with another at its start and its end. */
function deleted(before: string, after: string): number {
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && before[start] === after[start]) start += 1;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  return before.length - start - end;
}

const wordsIn = (text: string): Set<string> => new Set(text.split(/\s+/));

/** The version with the fewest words that no other has, and the oldest of those. So small edits of a
 * starter or a solution push out each other, however many there are, and not the user's own program. */
function leastDistinct(versions: readonly Version[], latest: string): Version | undefined {
  const all = [latest, ...versions.map(({ text }) => text)].map(wordsIn);
  const isUnique = (word: string): boolean => all.filter((words) => words.has(word)).length === 1;
  const counts = versions.map(({ text }) => [...wordsIn(text)].filter(isUnique).length);
  return versions[counts.lastIndexOf(Math.min(...counts))];
}

/** Adds versions from elsewhere, and drops none. */
export function addVersions(slot: string, added: readonly Version[]): void {
  const before = versionsOf(slot);
  const all = sorted([...before, ...added]);
  if (all.length > before.length || all.some((it, place) => it !== before[place])) store(slot, all);
}

/** Deletes these versions of a slot. */
export function forget(slot: string, unwanted: readonly Version[]): void {
  const kept = versionsOf(slot).filter(({ text }) => unwanted.every((it) => it.text !== text));
  store(slot, kept);
}

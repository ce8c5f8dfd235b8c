// Where the user's work is kept: the browser's storage, or memory for whatever that refuses.

import { recall, remember, STORAGE_PREFIX } from "./theme-choice.js";

/** What storage has refused to keep, because it is full or forbidden. */
const unstored = new Map<string, string>();
const watchers = new Set<(isStored: boolean) => void>();

export const read = (key: string): string | undefined => unstored.get(key) ?? recall(key);

/** Whether what was last written under this key outlasts the page. */
export const isStored = (key: string): boolean => !unstored.has(key);

/** Whether closing the page would lose anything that was written. */
export const hasUnstored = (): boolean => unstored.size > 0;

/** Calls the watcher after each write. */
export function watchWrites(watcher: (isStored: boolean) => void): void {
  watchers.add(watcher);
}

function tryToStore(key: string, value: string): void {
  remember(key, value);
  if (recall(key) === value) unstored.delete(key);
  else unstored.set(key, value);
}

export function write(key: string, value: string): void {
  tryToStore(key, value);
  for (const watcher of watchers) watcher(isStored(key));
}

export function erase(key: string): void {
  unstored.delete(key);
  if (recall(key) === undefined) return;
  window.localStorage.removeItem(STORAGE_PREFIX + key);
  // Storage may have space for these now.
  for (const [other, value] of unstored) tryToStore(other, value);
}

/** The keys that begin with a prefix, without it. */
export function keysAfter(prefix: string): string[] {
  const keys = new Set([...storedKeys(), ...unstored.keys()]);
  return [...keys].filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
}

function storedKeys(): string[] {
  try {
    return Object.keys(window.localStorage)
      .filter((key) => key.startsWith(STORAGE_PREFIX))
      .map((key) => key.slice(STORAGE_PREFIX.length));
  } catch {
    return [];
  }
}

/** A JSON value, or undefined if there is none or it is damaged. */
export function parsed(json: string | undefined): unknown {
  try {
    return JSON.parse(json ?? "");
  } catch {
    return undefined;
  }
}

export const readJson = (key: string): unknown => parsed(read(key));

/** The fields of a JSON value. Anything but an object has none. */
export const fieldsOf = (value: unknown): Record<string, unknown> =>
  typeof value === "object" ? { ...value } : {};

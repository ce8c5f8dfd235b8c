// Where the learner's work is kept: the browser's storage, or memory for whatever that refuses.

import { recall, remember } from "../../shared/theme-choice.js";

/** What storage has refused to keep, because it is full or forbidden. */
const unstored = new Map<string, string>();
let refused: (() => void) | undefined;

export const read = (key: string): string | undefined => unstored.get(key) ?? recall(key);

export function write(key: string, value: string): void {
  remember(key, value);
  if ((recall(key) ?? "") === value) {
    unstored.delete(key);
    return;
  }
  unstored.set(key, value);
  refused?.();
}

/** Whether some work will be gone once the page closes. */
export const hasUnstoredWork = (): boolean => unstored.size > 0;

export function whenRefused(listener: () => void): void {
  refused = listener;
}

/** The stored JSON value, or undefined if there is none or it is damaged. */
export function readJson(key: string): unknown {
  try {
    return JSON.parse(read(key) ?? "");
  } catch {
    return undefined;
  }
}

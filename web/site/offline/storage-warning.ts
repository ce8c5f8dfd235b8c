// Asks the browser to keep the user's work, and tells them if it has not saved it or may delete it.

import { hasUnstored, watchWrites } from "../../shared/store.js";
import { recall, remember } from "../../shared/theme-choice.js";
import * as texts from "../../texts/site.js";
import { holdsWork } from "./unsaved-work.js";

/** Set once the user has been told that the browser may delete their work. */
const TOLD_KEY = "told-of-deletion";
/** That can wait until they move on from what they are doing, but no longer than this. */
const WAIT_MS = 60_000;

export function watchStorage(warn: (words: string) => void): void {
  let [hasAsked, hasWarned] = [false, false];
  holdsWork(texts.unstoredWork, hasUnstored);
  watchWrites((isStored) => {
    if (!isStored && !hasWarned) warn(texts.workNotStored);
    if (isStored && !hasAsked) void askToKeep(warn);
    hasWarned ||= !isStored;
    hasAsked ||= isStored;
  });
}

async function askToKeep(warn: (words: string) => void): Promise<void> {
  // An insecure page has no `navigator.storage`.
  if (await navigator.storage?.persist().catch(() => false)) return;
  await new Promise((resolve) => {
    window.addEventListener("popstate", resolve, { once: true });
    window.setTimeout(resolve, WAIT_MS);
  });
  if (recall(TOLD_KEY) !== undefined || hasUnstored()) return;
  remember(TOLD_KEY, "yes");
  warn(texts.workMayBeDeleted);
}

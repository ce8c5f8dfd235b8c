// Asks the browser to keep the user's work, and tells them if it has not saved it or may delete it.

import { html, render } from "lit";
import { hasUnstored, watchWrites } from "../../shared/store.js";
import { recall, remember } from "../../shared/theme-choice.js";
import * as texts from "../../texts/site.js";
import { EXPORT, pageAddress } from "../common/routes.js";
import { holdsWork } from "./unsaved-work.js";
import "./storage-warning.css";

/** Set once the user has been told that the browser may delete their work. */
const TOLD_KEY = "told-of-deletion";
/** That can wait until they move on from what they are doing, but no longer than this. */
const WAIT_MS = 60_000;

export function watchStorage(): void {
  let [hasAsked, hasWarned] = [false, false];
  holdsWork(texts.unstoredWork, hasUnstored);
  watchWrites((isStored) => {
    if (!isStored && !hasWarned) warn(texts.workNotStored);
    if (isStored && !hasAsked) void askToKeep();
    hasWarned ||= !isStored;
    hasAsked ||= isStored;
  });
}

async function askToKeep(): Promise<void> {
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

/** A toast would be replaced at once by the one for the goal, so this stays until it is closed. */
function warn(words: string): void {
  document.querySelector(".storage-warning")?.remove();
  const warning = document.createElement("div");
  warning.className = "storage-warning";
  warning.role = "alert";
  const close = (): void => warning.remove();
  render(
    html`<p>${words}</p>
      <a href=${pageAddress("course", EXPORT)} @click=${close}>${texts.exportYourWork}</a>
      <button @click=${close}>${texts.closeWarning}</button>`,
    warning,
  );
  document.body.append(warning);
}

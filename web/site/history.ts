// Shows the history checker in place of the player. The checker loads on demand.

import * as texts from "#texts";
import type { HappensBefore } from "../player/element/player.js";
import { fieldsOf } from "../shared/store.js";
import * as siteTexts from "../texts/site.js";
import { holdsWork } from "./offline/unsaved-work.js";
import { keepRecording, keptRecording } from "./recordings.js";
import { HISTORY } from "./common/routes.js";

const TAG = "happens-before-history";

/** A file to check. If it is the current run's client history, an operation may be selected in
 * it. */
export interface Checked {
  readonly file: File;
  readonly ofRun: boolean;
  readonly operation: number | undefined;
}

export interface CheckerListener {
  /** The user has closed the checker. */
  leave(): void;
  /** The file is a log that the player can show as a run. */
  play(file: File): void;
}

/** The file that was last opened. */
let latest: File | undefined;

/** Where the file of the browser's current history entry is stored; empty if it has none. */
function keptAddress(): string {
  const { checked } = fieldsOf(window.history.state);
  return typeof checked === "string" ? checked : "";
}

async function keepForReload(file: File): Promise<void> {
  if (file === latest) return;
  latest = file;
  window.history.replaceState(null, "");
  const checked = await keepRecording(file);
  if (file === latest && window.location.hash === `#${HISTORY}`)
    window.history.replaceState({ checked }, "");
}

/** Pauses and hides the player, and shows the checker, with a file if one is given. */
export async function showHistory(
  player: HappensBefore,
  listener: CheckerListener,
  checked?: Checked,
): Promise<void> {
  try {
    const { HistoryView } = await import("../histories/element.js");
    // The user may have navigated away while the checker was loading.
    if (window.location.hash !== `#${HISTORY}`) return;
    if (!customElements.get(TAG)) customElements.define(TAG, HistoryView);
    type View = InstanceType<typeof HistoryView>;
    let view = document.querySelector<View>(TAG);
    if (view === null) {
      view = new HistoryView();
      view.addEventListener("close", () => listener.leave());
      view.addEventListener("recording", (event) => {
        if (event instanceof CustomEvent && event.detail instanceof File)
          listener.play(event.detail);
      });
      view.addEventListener("operation", (event) => {
        listener.leave();
        if (event instanceof CustomEvent) player.showOperation(Number(event.detail));
      });
      view.addEventListener("opened", (event) => {
        if (event instanceof CustomEvent && event.detail instanceof File)
          void keepForReload(event.detail);
      });
      player.after(view);
      holdsWork(
        siteTexts.checkedHistory,
        () => (document.querySelector<View>(TAG)?.hasFile ?? false) && keptAddress() === "",
      );
    }
    player.clock?.pause();
    player.hidden = true;
    document.title = texts.checkAHistoryTitle;
    await view.updateComplete;
    view.focus();
    if (checked) await view.open(checked.file, checked.ofRun, checked.operation);
    else if (keptAddress() !== "" && !view.hasFile) {
      const file = await keptRecording(keptAddress());
      if (file) await view.open((latest = file));
    }
  } catch (error: unknown) {
    console.error("happens-before: no check of histories", error);
    player.say(texts.checkerNotFetched);
  }
}

/** Removes the checker, if it is there, and shows the player again. */
export function hideHistory(player: HappensBefore): void {
  const view = document.querySelector(TAG);
  if (view === null) return;
  view.remove();
  player.hidden = false;
  player.root.querySelector<HTMLElement>(".frame")?.focus({ preventScroll: true });
}

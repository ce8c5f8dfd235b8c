// The check of a history from a file, in the place of the run. Fetched when it is first asked for.

import * as texts from "#texts";
import type { HappensBefore } from "../player/player.js";
import { HISTORY } from "./routes.js";

const TAG = "happens-before-history";

/** What is checked: of the run on stage, with one of its operations chosen, or of something else. */
export interface Checked {
  readonly file: File;
  readonly ofRun: boolean;
  readonly operation: number | undefined;
}

export interface CheckerListener {
  /** It is closed. */
  leave(): void;
  /** The file is a run that the player can show. */
  play(file: File): void;
}

/** Shows the check, of a file if there is one; the run holds meanwhile. */
export async function showHistory(
  player: HappensBefore,
  listener: CheckerListener,
  checked?: Checked,
): Promise<void> {
  try {
    const { HistoryView } = await import("../histories/element.js");
    // The way back may have been faster.
    if (window.location.hash !== `#${HISTORY}`) return;
    if (!customElements.get(TAG)) customElements.define(TAG, HistoryView);
    let view = document.querySelector<InstanceType<typeof HistoryView>>(TAG);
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
      player.after(view);
    }
    player.clock?.pause();
    player.hidden = true;
    document.title = texts.checkAHistoryTitle;
    await view.updateComplete;
    view.focus();
    if (checked) await view.open(checked.file, checked.ofRun, checked.operation);
  } catch (error: unknown) {
    console.error("happens-before: no check of histories", error);
    player.say(texts.checkerNotFetched);
  }
}

/** Shows the run again. */
export function hideHistory(player: HappensBefore): void {
  const view = document.querySelector(TAG);
  if (view === null) return;
  view.remove();
  player.hidden = false;
  player.root.querySelector<HTMLElement>(".frame")?.focus({ preventScroll: true });
}

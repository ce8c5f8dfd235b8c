// The lab page: keeps the address and the history in step with what the visitor chooses, and
// shows around the player what belongs to an address. Everything else is the player's.

import * as texts from "#texts";
import { HappensBefore } from "../player/player.js";
import { openAddress } from "./address.js";
import { HISTORY, hideHistory, showHistory } from "./history.js";
import type { After, Checked } from "./history.js";
import { Home } from "./home.js";
import { BrowserHistory } from "./browser-history.js";
import { keepForOffline } from "./offline.js";

customElements.define("happens-before", HappensBefore);

const player = document.querySelector<HappensBefore>("happens-before");
if (player) openLab(player);

function openLab(lab: HappensBefore): void {
  const browserHistory = new BrowserHistory(lab);
  const home = new Home(lab, browserHistory);
  /** The entry that is there only led to the next one. */
  let givesWay = false;
  /** Another entry of the history: of a run, or of the check of histories. */
  const push = (address: string): void => {
    if (givesWay) window.history.replaceState(null, "", address);
    else {
      browserHistory.now();
      window.history.pushState(null, "", address);
    }
    givesWay = false;
    home.follow();
  };
  /** The run's address, while histories are checked. */
  let before = window.location.pathname;
  const toPlayer = (): void => {
    hideHistory(lab);
    push(before);
  };
  /** All that a log knows is what happened before what. */
  const openLog = async (file: File): Promise<void> => {
    hideHistory(lab);
    givesWay = true;
    const { mode } = lab;
    lab.show("space-time");
    await lab.openFile(file);
    // The next run is shown as the last one was.
    lab.addEventListener("choose", () => lab.show(mode), { once: true });
    // A file that cannot be played has no address.
    if (givesWay) push(before);
  };
  const after: After = {
    /** Back to the run that was on stage, or to the first one. */
    leave: () => {
      toPlayer();
      if (lab.scenario === "") void openAddress(lab);
    },
    play: (file) => void openLog(file),
  };
  const open = (): void => {
    browserHistory.drop();
    home.follow();
    if (window.location.hash === `#${HISTORY}`) {
      void showHistory(lab, after);
      return;
    }
    hideHistory(lab);
    void openAddress(lab);
  };
  lab.addEventListener("choose", (event) => {
    const { name } = detailOf(event);
    // A text from a file has no address of its own; the history keeps it all the same.
    push(typeof name === "string" && name !== "" ? `#${name}` : window.location.pathname);
  });
  lab.addEventListener("history", (event) => {
    const { pathname, hash } = window.location;
    if (hash !== `#${HISTORY}`) before = pathname + hash;
    push(`#${HISTORY}`);
    void showHistory(lab, after, checkedOf(event));
  });
  lab.addEventListener("ready", () => {
    document.title = `${titleOf(lab.scenario)} · Happens-Before`;
  });
  lab.addEventListener("ready", () => keepForOffline(lab), { once: true });
  window.addEventListener("popstate", open);
  open();
}

/** What the player asks to have checked. */
function checkedOf(event: Event): Checked | undefined {
  const { file, operation, ...others } = detailOf(event);
  if (!(file instanceof File)) return undefined;
  return {
    file,
    ofRun: "ofRun" in others,
    operation: typeof operation === "number" ? operation : undefined,
  };
}

function detailOf(event: Event): Record<string, unknown> {
  const detail: unknown = event instanceof CustomEvent ? event.detail : undefined;
  return typeof detail === "object" && detail !== null ? { ...detail } : {};
}

function titleOf(scenario: string): string {
  return /^\s*scenario\s+"([^"]*)"/m.exec(scenario)?.[1] ?? texts.aRun;
}

// The site's entry point. It keeps the address and the browser's history in step with what is
// shown: the player, one of the pages, or the check of a history.

import { HappensBefore } from "../player/player.js";
import * as texts from "../texts/site.js";
import { adopt } from "../widget/sheets.js";
import { openAddress, showSourceUnlessGoals } from "./address.js";
import { BrowserHistory } from "./browser-history.js";
import GUIDE_STYLE from "./guides/guide.css?inline";
import { Overview } from "./guides/overview.js";
import { markSection } from "./header.js";
import { HISTORY, hideHistory, showHistory } from "./history.js";
import type { After, Checked } from "./history.js";
import { keepForOffline } from "./offline.js";
import { Pages } from "./pages.js";
import { routeOf } from "./routes.js";
import { titleOf } from "./scenario-text.js";

customElements.define("happens-before", HappensBefore);

const player = document.querySelector<HappensBefore>("happens-before");
if (player) openLab(player);
if (import.meta.env.MODE === "development")
  void import("../dev/building.js").then(({ follow }) => follow());

function openLab(lab: HappensBefore): void {
  const browserHistory = new BrowserHistory(lab);
  const pages = new Pages(lab);
  adopt(lab.root, GUIDE_STYLE);
  /** Grows with each address, so that a slow one does not replace the next. */
  let turn = 0;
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
    turn += 1;
    markSection(routeOf(window.location.hash));
  };
  /** The run's address, while histories are checked. */
  let before = window.location.pathname;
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
      hideHistory(lab);
      push(before);
      if (lab.scenario === "") open();
    },
    play: (file) => void openLog(file),
  };
  const open = (): void => {
    turn += 1;
    const own = turn;
    const isCurrent = (): boolean => own === turn;
    const route = routeOf(window.location.hash);
    browserHistory.drop();
    markSection(route);
    if (route.kind === "history") {
      pages.hide();
      void showHistory(lab, after);
      return;
    }
    hideHistory(lab);
    if (route.kind === "page") void pages.show(route.name, route.detail, isCurrent);
    else void openAddress(lab, route, { isCurrent, showPlayer: () => pages.hide() });
  };
  lab.addEventListener("choose", (event) => {
    const { name } = detailOf(event);
    const isNamed = typeof name === "string" && name !== "";
    // A text from a file has no address of its own; the history keeps it all the same.
    push(isNamed ? `#${name}` : window.location.pathname);
    lab.guide = new Overview(lab, isNamed ? name : undefined);
    // The player opens the scenario right after this event.
    if (!isNamed) queueMicrotask(() => showSourceUnlessGoals(lab));
  });
  lab.addEventListener("history", (event) => {
    const { pathname, hash } = window.location;
    if (hash !== `#${HISTORY}`) before = pathname + hash;
    push(`#${HISTORY}`);
    void showHistory(lab, after, checkedOf(event));
  });
  lab.addEventListener("ready", () => {
    if (!lab.hidden) document.title = texts.pageTitle(titleOf(lab.scenario));
  });
  // A link makes a new entry, so this is the last chance to save the current one.
  document.addEventListener("click", (event) => {
    if (!event.composedPath().some((target) => target instanceof HTMLAnchorElement)) return;
    browserHistory.now();
    pages.savePosition();
  });
  document.querySelector(".site-theme")?.addEventListener("click", () => lab.cycleTheme());
  window.addEventListener("popstate", open);
  open();
  const isPlayerFirst = routeOf(window.location.hash).kind !== "page";
  if (isPlayerFirst) lab.addEventListener("ready", () => keepForOffline(lab), { once: true });
  else keepForOffline(lab);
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

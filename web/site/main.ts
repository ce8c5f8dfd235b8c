// The site's entry point. It connects the player and the browser's events to the router, and opens the
// first address.

import { HappensBefore } from "../player/element/player.js";
import * as texts from "../texts/site.js";
import { adopt } from "../shared/sheets.js";
import { fieldsOf } from "../shared/store.js";
import BANNER_STYLE from "./banner.css?inline";
import { BrowserHistory, keptHere } from "./browser-history.js";
import { StoredCode } from "./course/code-keeper.js";
import { Destinations } from "./destinations.js";
import GUIDE_STYLE from "./guides/guide.css?inline";
import { headerLinks, markSection } from "./header.js";
import type { Checked } from "./history.js";
import { Notice } from "./offline/notice.js";
import type { NoticeHost } from "./offline/notice.js";
import { offline } from "./offline/offline.js";
import { watchStorage } from "./offline/storage-warning.js";
import { holdsWork } from "./offline/unsaved-work.js";
import { Pages } from "./pages/pages.js";
import { Router } from "./router.js";
import { pageAddress, routeOf } from "./common/routes.js";
import { titleOf } from "./common/scenario-text.js";

/** The delay keeps the service worker's downloads from slowing down the first run. */
const SAVE_AFTER_MS = 3000;

// A lesson shows its own text and still while its engine loads.
if (routeOf(window.location.hash).kind === "lesson") document.querySelector(".still")?.remove();
customElements.define("happens-before", HappensBefore);

const player = document.querySelector<HappensBefore>("happens-before");
if (player) start(player);
if (import.meta.env.MODE === "development")
  void import("../engine/building.js").then(({ follow }) => follow());

function start(lab: HappensBefore): void {
  const storedCode = new StoredCode(lab);
  const browserHistory = new BrowserHistory(lab, storedCode);
  const pages = new Pages(lab, () => router.open());
  const router: Router = new Router(window, {
    open: (route, isCurrent) => {
      browserHistory.cancelSave();
      offline.forgetMiss();
      destinations.open(route, isCurrent);
    },
    saveEntry: () => browserHistory.save(),
    routeChanged: markSection,
  });
  const destinations = new Destinations(lab, pages, router);
  adopt(lab.root, GUIDE_STYLE);
  adopt(lab.root, BANNER_STYLE);
  lab.siteLinks = headerLinks();
  lab.gallery = pageAddress("scenarios");
  lab.codeKeeper = storedCode;

  lab.addEventListener("choose", (event) => destinations.scenarioChosen(nameOf(event)));
  lab.addEventListener("history", (event) => destinations.openChecker(checkedOf(event)));
  followTitle(lab);
  // A link makes a new entry, so this is the last chance to save the current one.
  document.addEventListener("click", (event) => {
    if (!event.composedPath().some((target) => target instanceof HTMLAnchorElement)) return;
    browserHistory.save();
    pages.savePosition();
  });
  document.querySelector(".site-theme")?.addEventListener("click", () => lab.cycleTheme());
  window.addEventListener("popstate", () => router.open());

  router.open();
  keepForOffline(lab, router, {
    save: () => browserHistory.save(),
    hasFailed: () => pages.hasFailed || (!lab.hidden && lab.session === undefined),
  });
}

/** The tab has the scenario's title, also after a design has been renamed. A lesson gives it its own. */
function followTitle(lab: HappensBefore): void {
  let titled = "";
  const show = (): void => {
    titled = lab.scenario;
    if (!lab.hidden) document.title = texts.pageTitle(titleOf(titled));
  };
  lab.addEventListener("ready", show);
  lab.addEventListener("update", () => {
    if (lab.scenario !== titled && lab.session && !lab.guide?.foot) show();
  });
}

function keepForOffline(lab: HappensBefore, { route }: Router, host: NoticeHost): void {
  holdsWork(
    texts.unappliedDraft,
    () => lab.unappliedDraft !== undefined && keptHere()?.draft !== lab.unappliedDraft,
  );
  holdsWork(
    texts.unkeptRun,
    () =>
      !lab.hidden &&
      lab.session !== undefined &&
      !lab.guide?.isDemonstrating &&
      keptHere()?.text !== lab.scenario,
  );
  const notice = new Notice(host);
  document.body.prepend(notice.element);
  watchStorage((words) => notice.warn(words));
  lab.addEventListener("ready", () => offline.forgetMiss());
  offline.listen();
  if (route.kind === "page" || route.kind === "history") saveSoon();
  else lab.addEventListener("ready", saveSoon, { once: true });
}

function saveSoon(): void {
  window.setTimeout(() => offline.start(), SAVE_AFTER_MS);
}

/** The catalogue name in the player's `choose` event, if there is one. */
function nameOf(event: Event): string | undefined {
  const { name } = detailOf(event);
  return typeof name === "string" && name !== "" ? name : undefined;
}

/** The file in the player's `history` event, if there is one. */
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
  return fieldsOf(event instanceof CustomEvent ? event.detail : undefined);
}

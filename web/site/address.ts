// Opens what an address means in the player: a lesson, a playlist, a share link, a file that the
// command serves, a scenario of the catalogue, or the home page. If the browser's history has
// kept a run for the address, that run is shown in place of the original.

import * as texts from "#texts";
import { isDesign, runsProgram } from "../engine/builds.js";
import { loadCatalogue } from "../engine/catalogue.js";
import { hasGoals, holdsRun } from "../engine/opening.js";
import type { Opening } from "../engine/opening.js";
import { unpackPlaces } from "../engine/places.js";
import NEW_DESIGN from "../player/features/design/new-design.hb?raw";
import type { HappensBefore } from "../player/element/player.js";
import { keptHere } from "./browser-history.js";
import type { Kept } from "./browser-history.js";
import { lastOwnWorkload, ownSlot, withCode } from "./course/code-keeper.js";
import HOME from "./guides/home.hb?raw";
import { Overview } from "./guides/overview.js";
import { homeVisit } from "./guides/welcome.js";
import { nearestName } from "./common/nearest.js";
import { keptRecording } from "./recordings.js";
import { decoded, OWN_NODE, OWN_SYSTEM } from "./common/routes.js";
import type { PlayerRoute } from "./common/routes.js";
import { titleOf } from "./common/scenario-text.js";
import { SERVED, servedFile, STORE } from "./common/served-file.js";
import type { Visit } from "./common/visit.js";

/** One change of the address. */
export interface Navigation {
  /** False once another address has followed. */
  isCurrent(): boolean;
  showPlayer(): void;
  /** What the address needs could not be downloaded. */
  showFailure(): void;
}

export async function openAddress(
  lab: HappensBefore,
  route: PlayerRoute,
  navigation: Navigation,
): Promise<void> {
  const kept = keptHere();
  const original = await visitOf(lab, route, kept).catch((error: unknown) => {
    console.error("happens-before: the address could not be opened", error);
    // Another scenario in its place would be saved as this address's, and outlast a reload.
    if (navigation.isCurrent()) navigation.showFailure();
  });
  if (!original) return;
  const { guide, scenario, opening, notice, arrived, mode } = kept
    ? await resumed(lab, original, kept)
    : original;
  if (!navigation.isCurrent()) return;
  navigation.showPlayer();
  lab.guide = guide;
  if (typeof scenario === "string") lab.open(scenario, opening);
  else await lab.openFile(scenario, opening);
  if (!navigation.isCurrent()) return;
  if (mode) lab.show(mode);
  if (notice) lab.say(notice);
  arrived?.();
  if (kept) lab.whenOpen(() => lab.restoreWorkspace(kept.workspace));
  if (kept?.draft) lab.reopenDraft(kept.draft);
}

async function visitOf(lab: HappensBefore, route: PlayerRoute, kept?: Kept): Promise<Visit> {
  const visit = await fetchVisit(lab, route, kept);
  return typeof visit === "string"
    ? { ...homeVisit(lab), notice: texts.firstRunInstead(visit) }
    : visit;
}

/** Resolves to a message if there is nothing at the address. */
async function fetchVisit(
  lab: HappensBefore,
  route: PlayerRoute,
  kept: Kept | undefined,
): Promise<Visit | string> {
  if (route.kind === "lesson") return (await import("./guides/lesson.js")).lessonVisit(lab, route);
  if (route.kind === "playlist")
    return (await import("./guides/playlist.js")).playlistVisit(lab, route.packed, route.place);
  if (kept?.isHome) return homeVisit(lab);
  const { fragment } = route;
  const isServed = fragment.startsWith(SERVED);
  // A scenario from a file or from "New scenario" has the home page's address.
  const isOwn = fragment === "" ? titleOf(kept?.text ?? "") !== titleOf(HOME) : isServed;
  const served = decoded(fragment.slice(SERVED.length));
  // A test keeps its report beside the run.
  if (isServed && served.startsWith(STORE)) return servedVisit(lab, served);
  // Someone's answer keeps its guide, which the link supplies.
  const isOwnWork = isOwn || (holdsRun(fragment) && kept?.original !== "");
  if (kept && isOwnWork) return ownVisit(lab, kept.text, {});
  if (holdsRun(fragment)) return linkVisit(lab, fragment);
  if (isServed) return servedVisit(lab, served);
  return fragment === "" ? homeVisit(lab) : namedVisit(lab, decoded(fragment));
}

/** The run as it was left, paused. */
async function resumed(lab: HappensBefore, visit: Visit, kept: Kept): Promise<Visit> {
  const slot = kept.showsLatestCode ? (visit.guide?.codeSlot ?? ownSlot(kept.text)) : undefined;
  const text = await withCode(kept.text, slot?.read() ?? (kept.code || undefined)).catch(
    () => kept.text,
  );
  // Code that has not been run yet may be half typed.
  const [timeUs, paceUs] = [text === kept.text ? kept.timeUs : 0, kept.paceUs];
  const scenario = kept.recording === "" ? text : await keptRecording(kept.recording);
  if (scenario === undefined)
    return { ...homeVisit(lab), notice: texts.firstRunInstead(texts.recordingNotKept) };
  const opening = { timeUs, paceUs, places: unpackPlaces(kept.places), fromHere: true };
  const task = kept.original === "" ? {} : { original: kept.original };
  return { ...visit, scenario, opening: { ...opening, ...task }, notice: "", mode: kept.mode };
}

/** A scenario from outside the catalogue has no summary, so its overview has little to show unless it
 * has goals. Goals, a program or a design are the point of a scenario, so they open the panel. */
export function showSourceUnlessGoals(lab: HappensBefore): void {
  const { scenario } = lab;
  const source = runsProgram(scenario) ? "code" : isDesign(scenario) ? "design" : "scenario";
  const tab = hasGoals(scenario) ? "guide" : source;
  lab.showTab(tab);
  if (tab !== "scenario" && lab.hasRoomForPanel) lab.togglePanel(true);
}

function ownVisit(lab: HappensBefore, scenario: string | File, opening: Opening): Visit {
  return { guide: new Overview(lab), scenario, opening, arrived: () => showSourceUnlessGoals(lab) };
}

async function linkVisit(lab: HappensBefore, fragment: string): Promise<Visit | string> {
  const { BadLink, unpackFragment } = await import("../player/features/export/share.js");
  try {
    const { text, origin, timeUs, paceUs, places, mode, ...made } = await unpackFragment(fragment);
    const opening = { timeUs, paceUs, places, fromHere: true, made };
    const answer =
      origin || hasGoals(text)
        ? await (await import("./answers/guide.js")).answerVisit(lab, text, origin, opening)
        : undefined;
    const visit = answer ?? ownVisit(lab, text, opening);
    return typeof visit === "string" ? visit : { ...visit, mode };
  } catch (error: unknown) {
    if (!(error instanceof BadLink)) throw error;
    return error.message;
  }
}

async function servedVisit(lab: HappensBefore, name: string): Promise<Visit | string> {
  try {
    if (name.startsWith(STORE))
      return await (await import("./guides/test-report.js")).testVisit(lab, name);
    return ownVisit(lab, await servedFile(name), { playing: true });
  } catch (error: unknown) {
    return error instanceof Error ? error.message : String(error);
  }
}

async function namedVisit(lab: HappensBefore, name: string): Promise<Visit> {
  if (name === OWN_NODE) {
    const { FIRST_STARTER, starterFor } = await import("../player/features/code/starters.js");
    const starter = starterFor(lastOwnWorkload() ?? "") || FIRST_STARTER;
    const scenario = await withCode(starter, ownSlot(starter).read());
    const arrived = (): void => {
      lab.showTab("code");
      lab.togglePanel(true);
    };
    return { guide: new Overview(lab), scenario, opening: {}, arrived };
  }
  if (name === OWN_SYSTEM) {
    const { savedDesigns } = await import("../player/features/design/saved-designs.js");
    return ownVisit(lab, savedDesigns.last()?.text ?? NEW_DESIGN, { playing: true });
  }
  const catalogue = await loadCatalogue();
  const entry = catalogue.find((known) => known.name === name);
  if (entry) {
    const arrived = (): void => {
      if (hasGoals(entry.text) || isDesign(entry.text)) showSourceUnlessGoals(lab);
    };
    return {
      guide: new Overview(lab, name),
      scenario: entry.text,
      opening: { playing: true },
      arrived,
    };
  }
  const names = catalogue.map((known) => known.name);
  return { ...homeVisit(lab), notice: texts.noSuchRun(nearestName(name, names)) };
}

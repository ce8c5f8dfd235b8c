// Which run an address means, and how it is opened: what the history keeps, a link, a file that
// the command serves, a name of the catalogue, or the first run.

import * as texts from "#texts";
import { HERO, loadCatalogue } from "../engine/catalogue.js";
import type { HappensBefore } from "../player/player.js";
import { holdsRun } from "../engine/opening.js";
import type { Opening } from "../engine/opening.js";
import { unpackPlaces } from "../engine/places.js";
import { keptHere } from "./browser-history.js";
import type { Kept } from "./browser-history.js";
import { nearestName } from "./nearest.js";
import { keptRecording } from "./recordings.js";
import { SERVED, servedFile } from "./served-file.js";

/** Where the hero scenario opens: as four squares leave the leader. The poster shows it too. */
const HERO_US = 425_000;

/** Whether an address is still wanted that takes a while to open. */
type Stays = () => boolean;

/** Grows with each address: one that takes long must not come over the next one. */
let turn = 0;

/** Opens the run that the address means. */
export async function openAddress(lab: HappensBefore): Promise<void> {
  turn += 1;
  const own = turn;
  const stays: Stays = () => own === turn;
  const kept = keptHere();
  // Some write it as a path: "#/leader-dies".
  const fragment = window.location.hash.replace(/^#\/?/, "");
  if (kept) await openKept(lab, kept, stays);
  else if (holdsRun(fragment)) await openLink(lab, fragment, stays);
  else if (fragment.startsWith(SERVED))
    await openServed(lab, decoded(fragment.slice(SERVED.length)), stays);
  else await openName(lab, decoded(fragment), stays);
}

/** As it was left, at rest. */
async function openKept(lab: HappensBefore, kept: Kept, stays: Stays): Promise<void> {
  const { text, timeUs, paceUs, mode } = kept;
  const opening: Opening = {
    timeUs,
    paceUs,
    places: unpackPlaces(kept.places),
    fromHere: true,
  };
  if (kept.recording === "") {
    lab.open(text, opening);
  } else {
    const recording = await keptRecording(kept.recording);
    if (!stays()) return;
    if (recording === undefined) {
      openHero(lab);
      lab.say(texts.firstRunInstead(texts.recordingNotKept));
      return;
    }
    await lab.openFile(recording, opening);
  }
  if (stays()) lab.show(mode);
}

async function openLink(lab: HappensBefore, fragment: string, stays: Stays): Promise<void> {
  const { BadLink, unpackFragment } = await import("../player/export/share.js");
  try {
    const shared = await unpackFragment(fragment);
    if (!stays()) return;
    const { timeUs, paceUs, places, digest, way, version } = shared;
    const made = { digest, way, version };
    lab.open(shared.text, { timeUs, paceUs, places, fromHere: true, made });
  } catch (error: unknown) {
    if (!(error instanceof BadLink)) throw error;
    if (!stays()) return;
    openHero(lab);
    lab.say(texts.firstRunInstead(error.message));
  }
}

async function openServed(lab: HappensBefore, name: string, stays: Stays): Promise<void> {
  try {
    const file = await servedFile(name);
    if (stays()) await lab.openFile(file);
  } catch (error: unknown) {
    if (!stays()) return;
    openHero(lab);
    lab.say(texts.firstRunInstead(error instanceof Error ? error.message : String(error)));
  }
}

async function openName(lab: HappensBefore, name: string, stays: Stays): Promise<void> {
  if (name === "" || name === HERO.name) {
    openHero(lab);
    return;
  }
  const catalogue = await loadCatalogue();
  if (!stays()) return;
  const entry = catalogue.find((known) => known.name === name);
  if (entry) {
    lab.open(entry.text, { playing: true });
    return;
  }
  const nearest = nearestName(
    name,
    catalogue.map((known) => known.name),
  );
  openHero(lab);
  lab.say(texts.noSuchRun(nearest));
}

function openHero(lab: HappensBefore): void {
  const opening: Opening = { timeUs: HERO_US, playing: true };
  lab.open(HERO.text, opening);
}

/** A fragment as text; one that is no text is taken as it is. */
function decoded(fragment: string): string {
  try {
    return decodeURIComponent(fragment);
  } catch {
    return fragment;
  }
}

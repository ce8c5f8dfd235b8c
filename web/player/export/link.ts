// Creates the share link, which opens the run paused at the current instant.

import { playground } from "../../shared/addresses.js";
import { Engine } from "../../engine/engine.js";
import type { Moved } from "../../engine/places.js";
import { digestsOnTheWay } from "../../engine/replay.js";
import type { Session } from "../../engine/session.js";
import type { Origin } from "../guide.js";
import { LONGEST_FRAGMENT, packFragment } from "./share.js";

/** A run with more events than this is not replayed to compute its intermediate digests. */
const LONGEST_REPLAY = 100_000;

/** The link to the current run, or undefined if it would be too long. With `inLab` it points to
 * this page, and otherwise to the playground. */
export async function linkOf(
  session: Session,
  places: Moved,
  inLab: boolean,
  origin: Origin | undefined,
): Promise<string | undefined> {
  const fragment = await packFragment({
    text: session.text,
    timeUs: session.time,
    paceUs: session.clock.paceUs,
    digest: session.read((engine) => engine.digest()) ?? "",
    version: Engine.version(),
    way: await wayOf(session),
    places,
    origin,
  });
  if (fragment.length > LONGEST_FRAGMENT) return undefined;
  return `${inLab ? (window.location.href.split("#", 1)[0] ?? "") : playground()}#${fragment}`;
}

/** The run's intermediate digests; empty if they would take too long to compute. */
async function wayOf(session: Session): Promise<string> {
  const { text, time } = session;
  const events = session.read((engine) => engine.events()) ?? Infinity;
  return events > LONGEST_REPLAY ? "" : digestsOnTheWay(Engine, text, time);
}

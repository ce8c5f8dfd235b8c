// The run as a link, paused at its moment.

import { playground } from "../../shared/addresses.js";
import { Engine } from "../../engine/engine.js";
import type { Moved } from "../../engine/places.js";
import { digestsOnTheWay } from "../../engine/replay.js";
import type { Session } from "../../engine/session.js";
import { LONGEST_FRAGMENT, packFragment } from "./share.js";

/** A run of more events is not played again for its link. */
const LONGEST_REPLAY = 100_000;

/** The link of what is shown; nothing when it would be too long to send. `inLab`: this page opens
 * such links itself. */
export async function linkOf(
  session: Session,
  places: Moved,
  inLab: boolean,
): Promise<string | undefined> {
  const fragment = await packFragment({
    text: session.text,
    timeUs: session.time,
    paceUs: session.clock.paceUs,
    digest: session.read((engine) => engine.digest()) ?? "",
    version: Engine.version(),
    way: await wayOf(session),
    places,
  });
  if (fragment.length > LONGEST_FRAGMENT) return undefined;
  return `${inLab ? (window.location.href.split("#", 1)[0] ?? "") : playground()}#${fragment}`;
}

/** Digests on the way, unless making them would take a while. */
async function wayOf(session: Session): Promise<string> {
  const { text, time } = session;
  const events = session.read((engine) => engine.events()) ?? Infinity;
  return events > LONGEST_REPLAY ? "" : digestsOnTheWay(Engine, text, time);
}

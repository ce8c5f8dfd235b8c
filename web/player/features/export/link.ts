// Creates the share link, which opens the run paused at the current instant.

import { playgroundFor } from "../../../shared/addresses.js";
import { Engine } from "../../../engine/engine.js";
import { digestsOnTheWay } from "../../../engine/replay.js";
import type { Session } from "../../../engine/session.js";
import type { Shell } from "../../session/shell.js";
import { LONGEST_FRAGMENT, packFragment } from "./share.js";
import type { Shared } from "./share.js";

/** A run with more events than this is not replayed to compute its intermediate digests. */
const LONGEST_REPLAY = 100_000;

/** The page that opens this player's links: its own in the playground, and otherwise the playground
 * of the tag around it. It is undefined if there is none. */
export function linkedPage({ element, lab }: Shell): string | undefined {
  if (lab) return window.location.href.split("#", 1)[0];
  const root = element.getRootNode();
  return playgroundFor(root instanceof ShadowRoot ? root.host : element);
}

/** The link that opens the current run in `page`, or undefined if it would be too long. */
export async function linkOf(
  session: Session,
  page: string,
  shown: Pick<Shared, "places" | "origin" | "mode">,
): Promise<string | undefined> {
  const fragment = await packFragment({
    text: session.text,
    timeUs: session.time,
    paceUs: session.clock.paceUs,
    digest: session.read((engine) => engine.digest()) ?? "",
    version: Engine.version(),
    way: await wayOf(session),
    ...shown,
  });
  if (fragment.length > LONGEST_FRAGMENT) return undefined;
  return `${page}#${fragment}`;
}

/** The run's intermediate digests; empty if they would take too long to compute. */
async function wayOf(session: Session): Promise<string> {
  const { text, time } = session;
  const events = session.read((engine) => engine.events()) ?? Infinity;
  return events > LONGEST_REPLAY ? "" : digestsOnTheWay(Engine, text, time);
}

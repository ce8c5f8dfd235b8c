// What a fault models in the real world and whether the protocol tolerates it, in a sentence or
// two. The words come from the core; here they are only put together.

import * as texts from "#texts";
import type { CurrentRun } from "../current-run.js";

/** What is known of a fault. */
export interface FaultNote {
  /** Empty for what is no fault. */
  readonly models: string;
  /** Why the protocol does not tolerate it; empty when it does. */
  readonly beyond: string;
}

/** What it models and whether the protocol tolerates it; empty for what is no fault. */
export function aboutFault(run: CurrentRun, { models, beyond }: FaultNote): string {
  if (models === "") return "";
  // Only a test can tell what the user's own program tolerates.
  if (run.view?.description.protocol.name === "maelstrom") return models;
  const verdict = beyond === "" ? texts.tolerates(protocolOf(run)) : warning(run, beyond);
  return `${models} ${verdict}`;
}

/** What an action models that is written or drawn by chaos: "crash n3: Power is gone …". */
export function aboutAction(run: CurrentRun, action: string): string {
  const session = run.session;
  const note = session?.read((engine) => engine.note(action));
  return note ? `${action}: ${aboutFault(run, note)}` : "";
}

/** What is wrong with a node and what that models; empty when nothing is. */
export function aboutNode(run: CurrentRun, node: string): string {
  const session = run.session;
  const ails = session?.read((engine) => engine.ails(node));
  return (ails ?? []).map((ail) => `${node}, ${ail.words}: ${aboutFault(run, ail)}`).join(" ");
}

/** The same in fewer words, where a badge says that it is not tolerated. */
export function briefly(run: CurrentRun, { models, beyond }: FaultNote): string {
  return beyond === "" ? models : `${models} ${warning(run, beyond)}`;
}

/** Said when a fault leaves what the protocol promises. */
export function warning(run: CurrentRun, beyond: string): string {
  return texts.doesNotTolerate(protocolOf(run), beyond);
}

function protocolOf(run: CurrentRun): string {
  return run.view?.description.protocol.title ?? texts.theProtocol;
}

// A protocol's known mistakes, switched on and off in a text.

import * as texts from "#texts";
import type { Other } from "./fork.js";
import type { CurrentRun } from "../current-run.js";

const PROTOCOL = /^(\s*protocol\s+[\w/-]+)(\s+with\s+bugs?\s+[\w-]+(?:\s*,\s*[\w-]+)*)?/m;

/** The text with a mistake more; the same text where no line says the protocol. */
export function withBug(text: string, bug: string): string {
  return text.replace(PROTOCOL, (_all, protocol: string, bugs?: string) =>
    bugs === undefined ? `${protocol} with bug ${bug}` : `${protocol}${bugs}, ${bug}`,
  );
}

/** This run with a mistake that it does not make, or without one that it makes. */
export function otherRule(run: CurrentRun, name: string): Other {
  const text = run.session?.text ?? "";
  if (!(run.view?.description.bugs ?? []).includes(name))
    return {
      title: texts.withBug(name),
      text: withBug(text, name),
      within: texts.withTheBug,
    };
  const without = run.session?.read((engine) => engine.without_bug(name)) ?? text;
  return { title: texts.withoutBug(name), text: without, within: texts.withoutTheBug };
}

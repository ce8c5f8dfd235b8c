// What the site reads from a scenario's text without the engine.

import { titleIn } from "../shared/scenario-title.js";
import * as texts from "../texts/site.js";

export function titleOf(scenario: string): string {
  return titleIn(scenario) ?? texts.untitledScenario;
}

/** The protocol and its bugs, such as "raft with bug forget-vote". */
export function protocolOf(scenario: string): string {
  return /^\s*protocol\s+([^#\n]+)/m.exec(scenario)?.[1]?.trim() ?? "";
}

/** Both lines of every caption. */
export function captionsOf(scenario: string): string[] {
  const captions = scenario.matchAll(/ say "((?:[^"\\]|\\.)*)"(?: "((?:[^"\\]|\\.)*)")?/g);
  return [...captions].map(([, first, second = ""]) => `${first} ${second}`);
}

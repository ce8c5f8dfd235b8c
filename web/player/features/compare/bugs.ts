// Switches a protocol's bugs on and off in a scenario.

import * as texts from "#texts";
import type { Other } from "./fork.js";
import type { CurrentRun } from "../../session/current-run.js";
import { protocolLineIn } from "../../../shared/scenario-source.js";

/** Adds a bug to the scenario's `protocol` line. A scenario without that line is returned
 * unchanged. */
export function withBug(text: string, bug: string): string {
  const line = protocolLineIn(text);
  if (line === undefined) return text;
  const added = line.bugs.length === 0 ? ` with bug ${bug}` : `, ${bug}`;
  return text.slice(0, line.end) + added + text.slice(line.end);
}

/** The current scenario with this bug toggled, as a run to compare with. */
export function withBugToggled(run: CurrentRun, name: string): Other {
  const isOn = (run.view?.description.bugs ?? []).includes(name);
  const derive = (text: string): string =>
    isOn ? (run.session?.read((engine) => engine.without_bug(name)) ?? text) : withBug(text, name);
  const text = derive(run.session?.text ?? "");
  return isOn
    ? { title: texts.withoutBug(name), within: texts.withoutTheBug, text, derive }
    : { title: texts.withBug(name), within: texts.withTheBug, text, derive };
}

// What another protocol's run lacks of the scenario that it is compared on.

import type { Switched } from "../../../engine/interface.js";
import { readLine } from "../../../shared/scenario-line.js";

/** Comments, captions, a protocol's own parameters, and claims, which the engine accounts for. */
const NOT_PLAYED = new Set(["", "say", "set", "expect", "always", "never", "goal"]);

/** The faults, requests and initial logs that a switch has turned into comments. */
export function linesLeftOut({ text, aside }: Switched): string[] {
  const lines = text.split(/\r?\n/);
  return aside
    .map(({ line }) => lines[line - 1]?.replace(/^.*?: /, "") ?? "")
    .filter((line) => {
      const { keyword, action } = readLine(line);
      return !NOT_PLAYED.has(action[0]?.text ?? keyword);
    });
}

// Works out which controls a task should have at hand. They come from its solution and its wrong answers
// alike, and an action is offered for every node of its kind, so they do not give the answer away.

import { settingOf, solutionLines } from "../../../web/player/panels/tasks.js";
import type { Tool } from "../../../web/site/course/model.js";
import {
  hasLine,
  isNodeName,
  readLine,
  timedActionIn,
  wordsOf,
} from "../../../web/shared/scenario-line.js";

const MESSAGE_FAULTS = new Set(["drop", "delay", "duplicate", "hold", "deliver"]);
const NODE_ACTIONS = new Set(
  "crash kill restart pause resume suspend slow wipe timeout step drift slew disk tell traitor".split(
    " ",
  ),
);
/** These may name several nodes, each of which gets the same action. */
const PLAIN_FAULTS = new Set(["crash", "kill", "restart", "wipe"]);
/** More would crowd out the task. The solution's own are always there. */
const MOST_TOOLS = 4;

export function toolsFor(
  scenario: string,
  answers: readonly { readonly kind: string; readonly edits: string }[],
): Tool[] {
  // A design has its editor.
  if (hasLine(scenario, "part")) return [];
  const toolsOf = (wanted: string): Tool[] =>
    answers
      .filter(({ kind }) => kind === wanted)
      .flatMap(({ edits }) => solutionLines(edits).flatMap((line) => toolOf(line) ?? []));
  const needed = toolsOf("solution");
  // Reaching for a setting is no plausible mistake in a task about faults, nor the other way round.
  const isAlike = (tool: Tool): boolean =>
    tool.kind !== "faults" && needed.some((it) => isSetting(it) === isSetting(tool));
  const byKey = new Map(needed.map((tool) => [JSON.stringify(tool), tool]));
  for (const tool of toolsOf("wrong").filter(isAlike))
    if (byKey.size < MOST_TOOLS) byKey.set(JSON.stringify(tool), tool);
  return [...byKey].toSorted(([a], [b]) => a.localeCompare(b, "en")).map(([, tool]) => tool);
}

const isSetting = ({ kind }: Tool): boolean => kind === "setting";

function toolOf(line: string): Tool | undefined {
  const action = timedActionIn(line)?.action ?? wordsOf(readLine(line).tokens);
  const [verb = "", node = "", ...rest] = action;
  if (verb === "remove") return node === "at" ? { kind: "faults" } : undefined;
  if (verb === "seed" || verb === "set")
    return { kind: "setting", setting: settingOf(action.join(" ")) ?? verb };
  if (verb === "heal") return { kind: "heal" };
  if (MESSAGE_FAULTS.has(verb)) return { kind: "messages" };
  if (verb === "partition" || verb === "cut") return { kind: "form", target: "partition" };
  if (isNodeName(verb)) return { kind: "form", target: `request ${verb}` };
  if (!NODE_ACTIONS.has(verb) || !(isNodeName(node) || node === "leader")) return undefined;
  const words = [verb, "{node}", ...(PLAIN_FAULTS.has(verb) ? [] : rest)];
  return {
    kind: "action",
    action: words.join(" "),
    letter: isNodeName(node) ? node.charAt(0) : "n",
  };
}

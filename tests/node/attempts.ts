// Generates attempts at a task like a reader's, with any node, time and value.
import type { EngineClass } from "../../web/engine/interface.js";
import { withSolution } from "../../web/player/panels/tasks.js";
import { formatParameter, writeSetting } from "../../web/player/playground/setting-lines.js";
import type { CourseTask } from "../../web/site/course/claims.js";
import { withEngine } from "../../web/site/feedback/trial.js";

export interface Generated {
  readonly scenario: string;
  /** A description of the reader's action, without its time. */
  readonly words: string;
  /** When they acted; undefined for a setting. */
  readonly timeMs?: number;
}

/** `random` returns a whole number below its argument. */
export function attemptsAt(
  Engine: EngineClass,
  { step, task }: CourseTask,
  random: (below: number) => number,
): Generated[] {
  if (task.tools === undefined) return [];
  const { nodes, parameters, endMs } = withEngine(Engine, step.text, (engine) => ({
    nodes: engine.describe().nodes,
    parameters: engine.declaration().parameters,
    endMs: Math.floor((engine.end() ?? 0) / 1000),
  }));
  return task.tools.flatMap((tool): Generated[] => {
    if (tool.kind === "action") {
      const able = nodes.filter((it) => it.startsWith(tool.letter) && !tool.action.includes(it));
      const words = tool.action.replace("{node}", able[random(able.length)] ?? "");
      const timeMs = random(endMs);
      return [{ scenario: withSolution(step.text, `at ${timeMs}ms ${words}`), words, timeMs }];
    }
    if (tool.kind !== "setting") return [];
    const parameter = parameters.find(({ name }) => tool.setting.endsWith(` ${name}`));
    if (parameter === undefined) return [];
    const { unit, range, default: usual } = parameter;
    const near = Math.round(((usual[0] || 10) * (1 + random(8))) / 4);
    const amount = typeof unit === "object" ? random(unit.Choice.length) : near;
    const value = Math.min(Math.max(amount, range[0]), range[1]);
    const text = formatParameter(parameter, [value, value]);
    return [
      { scenario: writeSetting(step.text, tool.setting, text), words: `${tool.setting} ${text}` },
    ];
  });
}

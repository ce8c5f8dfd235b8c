// The exercise of a scenario outside the course. Its notes are in its own comments, and the browser
// remembers which of its goals were reached.

import type { View } from "../../../engine/view.js";
import { readJson, write } from "../../../shared/store.js";
import type { Exercise } from "../../session/guide.js";
import { tasksIn } from "../../scenario/tasks.js";

const OWN_KEY = "goals";
/** The goals that were reached with "Run the solution". */
const GIVEN_KEY = "goals.given";
/** The browser remembers this many reached goals, the latest. */
const MOST_REMEMBERED = 500;

function remembered(key: string): string[] {
  const list = readJson(key);
  return Array.isArray(list) ? list.filter((item) => typeof item === "string") : [];
}

/** Each goal that has been reached, and whether that has only been done with the given solution. */
export const reachedGoals = (): Map<string, boolean> =>
  new Map([
    ...remembered(GIVEN_KEY).map((goal) => [goal, true] as const),
    ...remembered(OWN_KEY).map((goal) => [goal, false] as const),
  ]);

export function mergeGoals(added: ReadonlyMap<string, boolean>): void {
  for (const key of [OWN_KEY, GIVEN_KEY]) {
    const goals = [...added.keys()].filter((goal) => added.get(goal) === (key === GIVEN_KEY));
    const all = new Set([...remembered(key), ...goals]);
    if (goals.length > 0) write(key, JSON.stringify([...all].slice(-MOST_REMEMBERED)));
  }
}

export function ownExercise(original: string, view: View): Exercise {
  const keyOf = (goal: string): string => `${view.description.title}: ${goal}`;
  let reached = reachedGoals();
  return {
    text: original,
    tasks: tasksIn(view.text),
    isDone: (goal) => reached.has(keyOf(goal)),
    usedSolution: (goal) => reached.get(keyOf(goal)) ?? false,
    markDone(goal, { usedSolution }) {
      mergeGoals(new Map([[keyOf(goal), usedSolution]]));
      reached = reachedGoals();
    },
  };
}

// The value that the request form suggests for a key, going by the scenario's own operations.

import type { Declaration } from "../../engine/interface.js";

type Operation = Pick<Declaration["operations"][number], "name" | "arguments">;

/** The values that the scenario's clients write under this key, in the order of their lines. */
function valuesOf(text: string, operations: readonly Operation[], key?: string): string[] {
  return text.split("\n").flatMap((line) => {
    const words = /^[^#"]*?\bc\d+ ([^#"]*)/.exec(line)?.[1]?.trim().split(/\s+/) ?? [];
    return words.flatMap((word, start) => {
      const kinds = operations.find(({ name }) => name === word)?.arguments ?? [];
      const given = words.slice(start + 1, start + 1 + kinds.length);
      if (key !== undefined && given[kinds.indexOf("Key")] !== key) return [];
      return given.filter((value, place) => kinds[place] === "Value" && value !== "or");
    });
  });
}

const OPPOSITES: Readonly<Record<string, string>> = { on: "off", off: "on", yes: "no", no: "yes" };

/** A word, if the scenario writes words under this key or, failing that, under all of its keys.
 * Undefined where a number will do. It differs from the last one written if it can, so that the
 * write can be seen. */
export function suggestedWord(
  text: string,
  operations: readonly Operation[],
  key: string | undefined,
): string | undefined {
  const own = valuesOf(text, operations, key);
  const values = own.length > 0 ? own : valuesOf(text, operations);
  const last = values.at(-1);
  if (last === undefined || values.some((value) => /^-?\d/.test(value))) return undefined;
  const other = values.findLast((value) => value !== last);
  return other ?? (Object.hasOwn(OPPOSITES, last) ? OPPOSITES[last] : last);
}

import { expect, test } from "vitest";
import { keywordOf } from "./script-lines.js";

function keyword(line: string): string {
  const { start, end } = keywordOf(line);
  return line.slice(start, end);
}

test("the keyword of a line stands out, with its time", () => {
  expect(keyword("protocol raft")).toBe("protocol");
  expect(keyword("  at 900ms crash n1")).toBe("at 900ms");
  expect(keyword("when leader again say")).toBe("when");
  for (const line of ["", "   ", "# at 5ms", "  # note"]) expect(keyword(line)).toBe("");
});

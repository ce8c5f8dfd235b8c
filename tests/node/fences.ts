// The table of info strings that every reader of fenced blocks is tested against.
import { readFileSync } from "node:fs";

export const FENCES = readFileSync("tests/docs/fences.tsv", "utf8")
  .trimEnd()
  .split("\n")
  .slice(1)
  .map((row) => {
    const [info = "", outcome = "", detail = ""] = row.split("\t");
    return { info, outcome, detail: detail === "-" ? "" : detail };
  });

// The JavaScript files that a lesson's scenario names as its starter code and as its solution.

import { noteIn } from "../../../web/shared/scenario-source.js";

/** The file of a `# program: FILE` line. @param {string} line */
export const starterFileOf = (line) => /^\S+$/.exec(noteIn(line, "program") ?? "")?.[0];

/** The file of the solution `program FILE`. @param {string} solution */
export const solutionFileOf = (solution) => /^program\s+(\S+)$/.exec(solution)?.[1];

/** A program as the lines of a scenario. @param {string} source */
export const programLines = (source) =>
  source
    .trimEnd()
    .split(/\r?\n/)
    .map((line) => `| ${line}`.trimEnd());

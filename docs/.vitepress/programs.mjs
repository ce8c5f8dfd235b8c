// Puts a lesson's starter code into its scenario, and folds its solution away under the scenario.
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import {
  programLines,
  solutionFileOf,
  starterFileOf,
} from "../../scripts/build/course/programs.mjs";
import { noteIn } from "../../web/shared/scenario-source.js";

/** @param {import("markdown-it").default} markdown */
export function programs(markdown) {
  markdown.core.ruler.push("programs of lessons", (state) => {
    /** @param {string} file */
    const read = (file) => readFileSync(resolve(dirname(state.env.path), file), "utf8");
    /** @param {string} type @param {string} content */
    const block = (type, content, info = "") =>
      Object.assign(new state.Token(type, "", 0), { content, info, block: true });
    state.tokens = state.tokens.flatMap((token) => {
      if (token.type !== "fence" || !token.info.startsWith("happens-before")) return [token];
      const tokens = [token];
      const lines = token.content.split("\n").flatMap((line) => {
        const starter = starterFileOf(line);
        if (starter !== undefined) return programLines(read(starter));
        const solution = solutionFileOf(noteIn(line, "solution") ?? "");
        if (solution === undefined) return [line];
        tokens.push(
          block("html_block", '<details class="details custom-block"><summary>Solution</summary>'),
          block("fence", read(solution), "js"),
          block("html_block", "</details>"),
        );
        return [];
      });
      token.content = lines.join("\n");
      return tokens;
    });
  });
}

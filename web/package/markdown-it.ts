// A plug-in of markdown-it: fenced `happens-before` blocks become live runs.

import { blockHtml, optionsOf } from "./block.js";
import type { BlockSettings } from "./block.js";

export type { BlockSettings } from "./block.js";

/** What is needed of a token of markdown-it. */
interface Token {
  readonly info: string;
  readonly content: string;
  /** Its first line and the one after its last, from 0. */
  readonly map?: readonly number[] | null;
}

/** Where tools put the page's file in markdown-it's `env`: VitePress, VuePress, Eleventy. */
interface Env {
  readonly path?: string;
  readonly filePath?: string | null;
  readonly page?: { readonly inputPath?: string };
}

type Rule = (tokens: Token[], place: number, ...rest: never[]) => string;

/** What is needed of markdown-it. */
export interface MarkdownIt {
  readonly renderer: { readonly rules: { fence?: Rule | undefined } };
}

function fileOf(env: Env | undefined): string | undefined {
  return env?.path ?? env?.filePath ?? env?.page?.inputPath;
}

/** Use it as `md.use(happensBefore, { lab: "https://..." })`. */
export function happensBefore(markdown: MarkdownIt, settings: BlockSettings = {}): void {
  const { rules } = markdown.renderer;
  const others = rules.fence;
  rules.fence = (tokens, place, ...rest) => {
    const token = tokens[place];
    const options = optionsOf(token?.info ?? "");
    if (token === undefined || options === undefined) return others?.(tokens, place, ...rest) ?? "";
    const file = fileOf(rest[1]);
    const first = token.map?.[0];
    const line = first === undefined ? undefined : first + 1;
    // Vue, which VitePress puts the page through, leaves alone what is marked so.
    return `<div v-pre>${blockHtml(token.content, options, settings, { file, line })}</div>\n`;
  };
}

export default happensBefore;

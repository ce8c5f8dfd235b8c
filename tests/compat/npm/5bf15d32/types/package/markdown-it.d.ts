import type { BlockSettings } from "./block.js";
export type { BlockSettings } from "./block.js";
/** What is needed of a token of markdown-it. */
interface Token {
    readonly info: string;
    readonly content: string;
    /** Its first line and the one after its last, from 0. */
    readonly map?: readonly number[] | null;
}
type Rule = (tokens: Token[], place: number, ...rest: never[]) => string;
/** What is needed of markdown-it. */
export interface MarkdownIt {
    readonly renderer: {
        readonly rules: {
            fence?: Rule | undefined;
        };
    };
}
/** Use it as `md.use(happensBefore, { lab: "https://..." })`. */
export declare function happensBefore(markdown: MarkdownIt, settings?: BlockSettings): void;
export default happensBefore;

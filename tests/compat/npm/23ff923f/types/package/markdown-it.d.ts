import type { BlockSettings } from "./block.js";
export type { BlockSettings } from "./block.js";
/** What is needed of a token of markdown-it. */
interface Token {
    readonly type?: string;
    readonly info: string;
    readonly content: string;
    /** Its first line and the one after its last, from 0. */
    readonly map?: readonly number[] | null;
    readonly attrs?: readonly unknown[] | null;
}
type Rule = (tokens: Token[], place: number, ...rest: never[]) => string;
/** What is needed of markdown-it. */
export interface MarkdownIt {
    readonly renderer: {
        readonly rules: {
            fence?: Rule | undefined;
        };
    };
    readonly core?: {
        readonly ruler: {
            after(rule: string, name: string, run: (state: {
                tokens: Token[];
            }) => void): void;
        };
    };
}
/** Use it as `md.use(happensBefore, { lab: "https://..." })`. */
export declare function happensBefore(markdown: MarkdownIt, settings?: BlockSettings): void;
export default happensBefore;

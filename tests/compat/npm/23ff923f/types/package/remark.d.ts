import type { BlockSettings } from "./block.js";
/** Settings of the plug-in. */
export interface RemarkSettings extends BlockSettings {
    /** The pages are MDX, as all of Docusaurus are: HTML is no part of that language, so the block
     * is handed over as a component's content. */
    readonly mdx?: boolean;
}
/** What is needed of a node of Markdown's tree. */
interface Node {
    type: string;
    lang?: string | null;
    meta?: string | null;
    value?: string;
    children?: Node[];
    data?: object | undefined;
    position?: {
        start: {
            line: number;
        };
    } | undefined;
}
/** Use it as `[remarkHappensBefore, { lab: "https://...", mdx: true }]`. */
export declare function remarkHappensBefore(this: unknown, settings?: RemarkSettings): (tree: Node, file?: {
    readonly path?: string | undefined;
}) => void;
export default remarkHappensBefore;

import type { Fence } from "./fence.js";
/** What all blocks of a site have in common. */
export interface BlockSettings {
    /** Address of a page of Happens-Before: every block gets a link that opens its run there. */
    readonly lab?: string;
}
/** Where a block is written, as far as its tool knows. */
export interface BlockPlace {
    readonly file?: string | undefined;
    /** The line of its opening fence, from 1. */
    readonly line?: number | undefined;
}
/** A block as HTML in one line. Throws an `Error` that says what is wrong in it, and where. */
export declare function blockHtml(text: string, fence: Fence, settings?: BlockSettings, place?: BlockPlace): string;

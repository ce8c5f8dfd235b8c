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
/** The options in the first line of a fenced block, or nothing when the block is not ours:
 * `happens-before at=900ms view=stage,script`. The name may be in braces or written as a class,
 * `{.happens-before}`; other classes and an id are no options. */
export declare function optionsOf(info: string): string | undefined;
/** A block as HTML in one line. Throws an `Error` that says what is wrong in it, and where. */
export declare function blockHtml(text: string, options: string, settings?: BlockSettings, place?: BlockPlace): string;

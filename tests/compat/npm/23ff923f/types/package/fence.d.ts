/** A block that is ours, or was meant to be. */
export interface Fence {
    /** Its options, without the attributes of documentation tools: `at=900ms view=stage`. */
    readonly options: string;
    /** Its language, if that differs slightly from ours. */
    readonly misspelt?: string;
}
/** Reads an info string. Returns undefined if it names another language. */
export declare function readFence(info: string): Fence | undefined;

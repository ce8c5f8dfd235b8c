/** The repository's address, or an empty string. */
export declare const REPOSITORY: string;
/** Says that the package's folder `player/` is served as it is, with this file in it. */
export declare function servedBeside(address: string): void;
/** A file of the site that this script belongs to. In somebody's bundle there is no such site, and
 * `import.meta.url` may be a path of their machine. */
export declare function siteFile(name: string): string | undefined;
/** The address of a file that a module imports. That of the development server is relative, and a host
 * page would resolve it against its own origin. */
export declare function assetAddress(url: string): string;
/** The playground that opens the run of a `<happens-before>` tag, or undefined if none is known. The
 * one that its author chose is in the link that the plug-ins write into a block. */
export declare function playgroundFor(tag: Element): string | undefined;
/** Whether an address leads to the reader's own machine. */
export declare function isLocal(address: string): boolean;

// Where links lead. The build puts in the addresses from Cargo.toml; they are empty in a plain clone.

const SITE_URL: string = import.meta.env["SITE_URL"];

/** Where `npm start` and `happens-before open` serve the playground. */
const LOCAL_PLAYGROUND = "http://localhost:5173/";

/** The repository's address, or an empty string. */
export const REPOSITORY: string = import.meta.env["REPOSITORY_URL"];

/** A file of the site that this script belongs to. */
export function siteFile(name: string): string {
  const here: string = import.meta.url;
  return new URL(import.meta.env.DEV ? `/${name}` : `../${name}`, here).href;
}

/** A script of the site has the playground beside it; one in somebody's bundle does not. */
const isBundled = import.meta.env.MODE === "package";

/** Whether links lead to a playground that the reader has to start first. */
export const PLAYGROUND_IS_LOCAL: boolean = isBundled && SITE_URL === "";

/** The playground that opens links to runs. */
export const playground = (): string => (isBundled ? SITE_URL || LOCAL_PLAYGROUND : siteFile(""));

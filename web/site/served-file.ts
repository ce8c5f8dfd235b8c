// The files that `happens-before open FILE` and `maelstrom serve` serve beside the page.

import * as texts from "#texts";

/** An address that starts with this names such a file. */
export const SERVED = "open=";

/** The name of a file in the folder of one of Maelstrom's tests starts with this. */
export const STORE = "store/";
/** A recording's last line is found if it is no longer than this. */
const LAST_LINE_BYTES = 4_000_000;

export const servedUrl = (name: string): string => `./opened/${encodeURIComponent(name)}`;

/** Fetches the file. Throws an `Error` that says why it cannot be had. */
export async function servedFile(name: string): Promise<File> {
  const response = await fetch(servedUrl(name)).catch(() => undefined);
  // The command marks its answers, because other servers may answer any address with a page.
  if (response?.headers.get("x-happens-before") !== "opened")
    throw new Error(texts.fileNotServed(name));
  return new File([await response.blob()], name);
}

/** When a test first violated a check, if this is its recording. The last line says so. */
export async function failureTimeUs(file: File): Promise<number | undefined> {
  if (!/(?:^|\/)(?:recording|shrunk)\.jsonl$/.test(file.name)) return undefined;
  const tail = (await file.slice(-LAST_LINE_BYTES).text()).trimEnd();
  try {
    const timeUs: unknown = JSON.parse(tail.slice(tail.lastIndexOf("\n") + 1)).violations[0]?.t;
    return typeof timeUs === "number" ? timeUs : undefined;
  } catch {
    // The player says what is wrong with the file.
    return undefined;
  }
}

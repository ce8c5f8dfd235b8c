// Tracks the progress of engine downloads, for progress indicators.

import type { BuildName } from "./builds.js";

/** The percentage of each build that is loading; undefined where its size is not known. */
export type Downloads = ReadonlyMap<BuildName, number | undefined>;

const downloads = new Map<BuildName, number | undefined>();
const watchers = new Set<(downloads: Downloads) => void>();

function notify(): void {
  for (const watcher of watchers) watcher(downloads);
}

/** Calls the watcher now and after every change, until the returned function is called. */
export function watchDownloads(watcher: (downloads: Downloads) => void): () => void {
  watchers.add(watcher);
  watcher(downloads);
  return () => void watchers.delete(watcher);
}

/** Registers a download. The loader calls `received` with its byte count so far, and then `end`. */
export function reportDownload(
  name: BuildName,
  totalBytes: number,
): { readonly received: (bytes: number) => void; readonly end: () => void } {
  let hasEnded = false;
  const received = (bytes: number): void => {
    const percent =
      totalBytes > 0 ? Math.min(100, Math.floor((100 * bytes) / totalBytes)) : undefined;
    if (hasEnded || (downloads.has(name) && downloads.get(name) === percent)) return;
    downloads.set(name, percent);
    notify();
  };
  received(0);
  const end = (): void => {
    hasEnded = true;
    downloads.delete(name);
    notify();
  };
  return { received, end };
}

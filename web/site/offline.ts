// The page works without a network from its second visit on: a service worker keeps its files.
// It is asked for late, so that nothing of it comes before the run. A newer build waits until
// all pages of the older one are closed: a page that runs keeps the files that it began with.

import * as texts from "#texts";
import type { HappensBefore } from "../player/player.js";

/** The first run has started by then; nothing waits for this. */
const LATER_MS = 3000;

/** Keeps all files of the page, where the browser can and may. */
export function keepForOffline(lab: HappensBefore): void {
  if (!import.meta.env.PROD || !("serviceWorker" in navigator)) return;
  window.setTimeout(() => void register(lab), LATER_MS);
}

async function register(lab: HappensBefore): Promise<void> {
  try {
    const { Workbox } = await import("workbox-window");
    const worker = new Workbox(new URL("./sw.js", document.baseURI).href);
    worker.addEventListener("waiting", () => lab.say(texts.newerVersion));
    await worker.register();
  } catch (error: unknown) {
    // Forbidden here, or the network has gone: the page works as any other page.
    console.info("happens-before: the page is not kept for offline", error);
  }
}

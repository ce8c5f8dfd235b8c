// Registers the service worker that makes the site work offline from the second visit on. A newer
// build waits until all tabs of the older one are closed, so an open page keeps the files it began
// with.

import * as texts from "#texts";
import type { HappensBefore } from "../player/player.js";

/** The delay keeps the service worker's downloads from slowing down the first run. */
const LATER_MS = 3000;

/** Caches all of the site's files, if the browser supports it. */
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
    // Service workers are forbidden here, or the network is down. The site still works online.
    console.info("happens-before: the page is not kept for offline", error);
  }
}

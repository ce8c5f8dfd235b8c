// The service worker: keeps the files of one build and answers for them, so that the page needs
// no network. A newer one waits until all pages of the older one are closed (it never skips
// that), so a page that runs keeps the files that it began with.

import { cleanupOutdatedCaches, precacheAndRoute } from "workbox-precaching";

/** The files of the build, put in by it; those with their content in their name have no revision. */
declare const FILES: { url: string; revision: string | null }[];

precacheAndRoute(FILES);
cleanupOutdatedCaches();

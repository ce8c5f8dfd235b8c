// The service worker of one build. It answers for that build's files, and saves those that are used.
//
// A new worker takes over as soon as it has saved what the old one had, so a reload always gives the
// newest build. A tab that is open stays on its own build, whose cache is kept until no tab runs it.

import { bytesOf, isHashed, PAGE, pathOf } from "./files.js";
import type { Build, BuildFile } from "./files.js";
import type { Miss, Problem, ToWorker } from "./messages.js";
import { SavedFiles } from "./saved-files.js";
import type { Client, FetchEvent, WorkerScope } from "./worker-scope.js";

declare const THIS_BUILD: Build;
declare const self: WorkerScope;

/** A tab that has not named its build by then is frozen. */
const ANSWER_MS = 3000;
/** The entry points of other pages, which have no button that updates them. */
const EMBEDDING = ["embed.js", "embed.html"];
/** The export puts the page's engine into this file, so both have to be of the same build. */
const ONE_FILE = "one-file.html";

// The build replaces every use of that name with the whole list, so there is only one.
const BUILD = THIS_BUILD;
const { registration, clients } = self;
const { scope } = registration;
const files = new Map(BUILD.files.map((file) => [file.path, file]));
const store = new SavedFiles(scope, BUILD, caches, (address, options) => fetch(address, options));

self.addEventListener("install", (event) => {
  event.waitUntil(store.install().then(() => self.skipWaiting()));
});

self.addEventListener("activate", (event) => event.waitUntil(clients.claim()));

self.addEventListener("fetch", (event) => {
  const path = pathOf(event.request.url, scope);
  if (event.request.method !== "GET" || path === undefined) return;
  // Anything else in the folder, such as the documentation, is left to the browser.
  if (files.has(path) || isHashed(path)) event.respondWith(answer(event, path));
});

self.addEventListener("message", (event) => event.waitUntil(obey(event.data)));

// ---- Answering requests ------------------------------------------------------------------

const isSitePage = (client: Client | undefined): client is Client =>
  client !== undefined && pathOf(client.url, scope) === PAGE;

async function answer(event: FetchEvent, path: string): Promise<Response> {
  const { request, clientId } = event;
  const file = files.get(path);
  const found = await (file ? find(event, file) : store.getForeign(path));
  if (typeof found !== "string") return found;
  const client = await clients.get(clientId);
  // A new page may be of any build, and other people's pages report their own errors.
  if (request.mode === "navigate" || !isSitePage(client)) return fetch(request);
  if (request.destination !== "image")
    client.postMessage({ kind: "miss", miss: found, address: request.url }, []);
  return Response.error();
}

async function find(event: FetchEvent, file: BuildFile): Promise<Response | Miss> {
  const own = () => store.get(file, (work) => event.waitUntil(work));
  const newest = () => fetch(event.request).catch(own);
  if (EMBEDDING.includes(file.path)) {
    const response = await newest();
    event.waitUntil(own());
    return response;
  }
  if (file.path !== ONE_FILE) return own();
  const client = await clients.get(event.clientId);
  if (!isSitePage(client)) return newest();
  const build = await buildOf(client);
  if (build === undefined) return "gone";
  return build === BUILD.id ? own() : store.getEarlier(file.path, build);
}

function buildOf(client: Client): Promise<string | undefined> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.addEventListener("message", ({ data }) => resolve(String(data)));
    port1.start();
    client.postMessage({ kind: "which-build" }, [port2]);
    setTimeout(() => resolve(undefined), ANSWER_MS);
  });
}

// ---- Saving in the background ------------------------------------------------------------

/** The latest round of saving. Each round waits for the one before it. */
let saving = Promise.resolve();
/** A round is waiting for its turn, and will see whatever is requested until then. */
let isQueued = false;
let isSaving = false;
let problem: Problem | undefined;

async function obey(message: ToWorker): Promise<void> {
  if (message.kind === "keep") {
    const ahead = BUILD.files.filter(({ role }) => role === "ahead" && message.fetchesAhead);
    store.request(ahead.map(({ path }) => path));
    store.request(message.visited.flatMap((address) => pathOf(address, scope) ?? []));
    // A forced reload bypasses the worker, and may have brought a newer build.
    if (message.build === BUILD.id) await clients.claim();
  } else if (message.kind === "remove") await store.remove();
  else if (await store.keepEverything(true)) {
    problem = "quota";
    await report();
    return;
  }
  const isQueuing = !isQueued;
  isQueued = true;
  if (isQueuing) saving = saving.then(saveRound);
  // Browsers end a worker whose event lasts for minutes, so only one event waits for a round.
  await (isQueuing ? saving : report());
}

async function saveRound(): Promise<void> {
  isQueued = false;
  isSaving = true;
  try {
    problem = await store.saveMissing(mayContinue);
    if (problem !== "network" && (await deleteUnusedBuilds()) && problem === "quota")
      problem = await store.saveMissing(mayContinue);
  } catch (error: unknown) {
    console.error("happens-before: the browser's storage has failed", error);
    problem = "quota";
  }
  isSaving = false;
  await report();
}

/** A newer worker cannot take over while this one is busy. */
async function mayContinue(): Promise<boolean> {
  problem = undefined;
  await report();
  return registration.waiting === null;
}

async function deleteUnusedBuilds(): Promise<boolean> {
  if ((await store.earlierCaches()).length === 0) return false;
  const builds = await Promise.all((await clients.matchAll()).filter(isSitePage).map(buildOf));
  const isUpdating = registration.installing !== null || registration.waiting !== null;
  if (isUpdating || builds.some((build) => build !== BUILD.id)) return false;
  await store.deleteEarlier();
  return true;
}

async function report(): Promise<void> {
  const saved = await store.saved().catch(() => []);
  const status = {
    build: BUILD.id,
    savedBytes: bytesOf([...saved]),
    totalBytes: bytesOf(BUILD.files),
    keepsEverything: await store.keepsEverything(),
    isSaving,
    problem,
  };
  for (const client of (await clients.matchAll()).filter(isSitePage))
    client.postMessage({ kind: "status", status }, []);
}

// Loads the engine for all players of a page and keeps a broken run from breaking the page.
// There are two: a small one, loaded before the first frame, which traps beyond what it was made
// for; and the whole one, fetched after it (`whole.ts`), which takes over. The small one comes in two
// sizes, for the page and for a tag, and whoever loads it first says which. Never decides anything
// about a run.

import * as texts from "#texts";
import { initSync, Engine as Exported } from "../generated/playing.js";
import type { EngineClass, PlayingClass } from "./interface.js";
import { moduleWithoutNetwork, unpacked } from "./module-file.js";

export { attempted, guarded, NeedsWhole, Refused, Stopped } from "./guard.js";

/** The playing engine, with the shapes that its objects have. */
export let PlayingEngine: PlayingClass = Exported;

let loading: Promise<void> | undefined;
let loadingWhole: Promise<EngineClass> | undefined;
let whole: EngineClass | undefined;
let announcedBytes = 0;

/** From now on runs begin with this one, which plays more. */
export function beginWith(Other: PlayingClass): void {
  PlayingEngine = Other;
  loading ??= Promise.resolve();
}

/** Fetches and compiles the playing engine, the first time it is called. */
export function loadEngine(url: string): Promise<void> {
  loading ??= fetchModule(url, start).catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

/** The module's own way to start tries more than one, and each player would load all of them. */
async function start(response: Response): Promise<void> {
  initSync({ module: await WebAssembly.compileStreaming(response) });
}

/** Fetches and compiles the whole engine, the first time it is called. */
export function loadWhole(): Promise<EngineClass> {
  loadingWhole ??= fetchWhole().catch((error: unknown) => {
    loadingWhole = undefined;
    throw error;
  });
  return loadingWhole;
}

async function fetchWhole(): Promise<EngineClass> {
  const { init: initWhole, Engine, wasmUrl } = await import("./whole.js");
  await fetchModule(wasmUrl, (response) => initWhole({ module_or_path: response }));
  whole = Engine;
  return Engine;
}

/** The whole engine, once it is here. */
export function wholeEngine(): EngineClass | undefined {
  return whole;
}

/** The version of both engines. */
export function engineVersion(): string {
  return PlayingEngine.version();
}

/** "84 KB" as the server announced it, or nothing. */
export function engineSize(): string {
  return announcedBytes > 0 ? `${Math.round(announcedBytes / 1024)} KB` : "";
}

/** Fetches a module of ours, and hands it over unpacked. */
export async function fetchModule(
  url: string,
  use: (module: Response) => Promise<unknown>,
): Promise<void> {
  if (typeof WebAssembly !== "object") throw new Error(texts.noWebAssembly);
  const kept = moduleWithoutNetwork(url);
  if (kept) {
    const headers = { "content-type": "application/wasm" };
    await use(await unpacked(url, new Response(kept, { headers })));
    return;
  }
  const response = await fetch(url, { credentials: "same-origin" });
  if (!response.ok) throw new Error(texts.engineNotFetched(response.status));
  announcedBytes = Number(response.headers.get("content-length") ?? 0);
  await use(await unpacked(url, response));
}

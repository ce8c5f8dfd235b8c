// Loads the engine, once for all players of a page.

import * as texts from "#texts";
import init, * as exported from "../generated/happens_before.js";
import wasmUrl from "../generated/happens_before_bg.wasm?url";
import type { EngineClass, ExplorerClass, RecordingClass } from "./interface.js";
import { compileModule, moduleWithoutNetwork } from "./wasm-module.js";

export { guarded, Refused, Stopped } from "./guard.js";
export { wasmUrl };

// These classes can be used once `loadEngine` has resolved.

/** Runs a scenario. */
export const Engine: EngineClass = exported.Engine;
/** Searches for a seed that breaks a scenario. */
export const Explorer: ExplorerClass = exported.Explorer;
/** Replays a recorded run. */
export const Recording: RecordingClass = exported.Recording;

let loading: Promise<WebAssembly.Module> | undefined;
let loaded = false;

/** Fetches, compiles and starts the engine. Resolves to the compiled module, which workers can
 * share. After a failure the next call tries again. */
export function loadEngine(): Promise<WebAssembly.Module> {
  loading ??= start().catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

async function start(): Promise<WebAssembly.Module> {
  const module = await compileModule(wasmUrl);
  await init({ module_or_path: module });
  loaded = true;
  return module;
}

/** Starts the engine from its file without waiting. Works only under Node. */
export function loadEngineSync(): void {
  if (loaded) return;
  const module = moduleWithoutNetwork(wasmUrl);
  if (module === undefined) throw new Error(texts.pluginsNeedNode);
  exported.initSync({ module });
  loaded = true;
}

/** Whether the engine can be used. */
export function isEngineLoaded(): boolean {
  return loaded;
}

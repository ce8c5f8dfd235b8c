// The checker's WebAssembly module. It is a separate chunk, fetched when a history is opened.

import init, * as exported from "../generated/checker.js";
import wasmUrl from "../generated/checker_bg.wasm?url";
import type { CheckerModule } from "./interface.js";

/** The module's exports, with types for the plain objects that it returns. */
export const checker: CheckerModule = exported;

export { init, wasmUrl };

// Runs before each test file that shares its process with others. The file gets new instances of our
// modules and of the engines, but reuses the engines' machine code.
import { readdirSync, readFileSync } from "node:fs";
import { vi } from "vitest";
import { generated } from "../../scripts/lib/builds.mjs";

declare global {
  /** V8 shares a module's machine code only while something holds the module. */
  var heldEngines: WebAssembly.Module[] | undefined;
}

globalThis.heldEngines ??= readdirSync(generated(""))
  .filter((name) => name.endsWith(".wasm"))
  .map((name) => new WebAssembly.Module(readFileSync(generated(name))));

vi.resetModules();

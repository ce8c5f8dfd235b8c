// QuickJS is started and the shim is evaluated only once. Every node begins as a copy of that state.

import builtins from "../../../sandbox/src/javascript/guest/builtins.cjs?raw";
import loader from "../../../sandbox/src/javascript/guest/loader.cjs?raw";
import library from "../../../sandbox/src/javascript/guest/node.cjs?raw";
import shim from "../../../sandbox/src/javascript/guest/shim.cjs?raw";
import timers from "../../../sandbox/src/javascript/guest/timers.cjs?raw";
import values from "../../../sandbox/src/javascript/guest/values.cjs?raw";
import { LIMITS } from "./limits.js";
import { asFunction } from "./program.js";
import { QuickJs, type Value } from "./quickjs.js";

const MODULES = { builtins, node: library, shim, timers, values };

/** All of our code that runs in the guest. */
export const GUEST_SOURCE = loader + Object.values(MODULES).join("");

type Entry = "define" | "boot" | "line" | "timer" | "synced" | "refresh" | "describe";

export interface Template {
  readonly module: WebAssembly.Module;
  readonly snapshot: Uint8Array;
  /** The functions of the shim that the host calls. */
  readonly entries: Readonly<Record<Entry, Value>>;
}

const templates = new WeakMap<WebAssembly.Module, Template>();

export function templateFor(module: WebAssembly.Module): Template {
  const template = templates.get(module) ?? createTemplate(module);
  templates.set(module, template);
  return template;
}

function createTemplate(module: WebAssembly.Module): Template {
  const vm = new QuickJs(module, {
    clockUs: () => 0,
    shouldInterrupt: () => false,
    called() {},
    rejected() {},
  });
  vm.allow(LIMITS.workPerStep, LIMITS.stackWords, LIMITS.memoryBytes);
  vm.initialize();
  const compile = (name: string, code: string): Value =>
    vm.evaluate(asFunction(code), `sandbox/${name}.js`);
  const modules = vm.call(compile("loader", `${loader}\nreturn exports;`), vm.api.qjs_new_object());
  const provide = vm.property(modules, "provide");
  for (const [name, code] of Object.entries(MODULES))
    vm.call(provide, vm.string(name), compile(name, code));
  const started = vm.call(vm.property(modules, "start"), vm.hostFunction());
  const entries = {
    define: vm.property(modules, "define"),
    boot: vm.property(started, "boot"),
    line: vm.property(started, "line"),
    timer: vm.property(started, "timer"),
    synced: vm.property(started, "synced"),
    refresh: vm.property(started, "refresh"),
    describe: vm.property(started, "describe"),
  };
  return { module, snapshot: vm.snapshot(), entries };
}

// The CommonJS loader of the sandbox. The files of this folder run inside QuickJS. The host compiles
// every file to a function and registers it here.
"use strict";

/** The files of the sandbox, and those of the program. The program's main file has an empty name. */
const own = new Map();
const program = new Map();
/** Names under which a program finds the node library, unless it has a file of that name. */
const LIBRARY_NAMES = ["node", "maelstrom"];

const baseName = (path) => path.replace(/^\.\//, "").replace(/\.c?js$/, "");

function load(file, requireFunction) {
  if (!file.module) {
    const module = (file.module = { exports: {} });
    if (file === program.get("")) requireFunction.main = module;
    file.run.call(module.exports, module.exports, requireFunction, module);
  }
  return file.module.exports;
}

const requireOwn = (path) => load(own.get(baseName(path)), requireOwn);

function requireFromProgram(path) {
  const name = baseName(path);
  if (path.startsWith("./") && program.has(name))
    return load(program.get(name), requireFromProgram);
  if (LIBRARY_NAMES.includes(name)) return load(own.get("node"), requireFromProgram);
  const { modules } = requireOwn("builtins");
  const builtin = modules.get(path.replace(/^node:/, ""));
  if (builtin) return builtin;
  const names = ["./node", ...modules.keys()].join(", ");
  throw new Error(`Cannot find module "${path}". The sandbox has ${names}.`);
}

exports.provide = (name, run) => own.set(name, { run });

exports.define = (path, run) => {
  if (program.has(baseName(path))) throw new Error(`The program has two files named ${path}.`);
  program.set(baseName(path), { run });
};

/** Installs the globals, and returns the functions that the host calls. */
exports.start = (host) => {
  own.set("host", { module: { exports: { host, runProgram: () => requireFromProgram("./") } } });
  return requireOwn("shim");
};

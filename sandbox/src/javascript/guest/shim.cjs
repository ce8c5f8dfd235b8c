// Installs the globals that a node sees, and exports the functions through which the host runs it.
"use strict";

const { modules } = require("./builtins");
const { host, runProgram } = require("./host");
const timers = require("./timers");
const { display, format, inspect, structuredClone } = require("./values");

const { parse, stringify } = JSON;
const process = modules.get("process");

const printTo =
  (stream) =>
  (...values) =>
    host(stream, `${format(...values)}\n`);
const [log, error] = [printTo("stdout"), printTo("stderr")];

let bootRecords = "[]";
let appended = 0;
let synced = 0;
/** The calls of `disk.sync` that are waiting, oldest first. */
const waiting = [];

const disk = {
  read: () => parse(bootRecords).map((record) => parse(record)),
  append(value) {
    const record = stringify(value);
    if (record === undefined) throw new TypeError("disk.append needs a value that JSON can hold.");
    host("append", record);
    appended += 1;
  },
  sync: () =>
    new Promise((resolve) => {
      if (synced >= appended) resolve();
      else waiting.push({ records: appended, resolve });
    }),
};

let currentFields;

function show(fields) {
  if (typeof fields === "function") {
    currentFields = fields;
    host("refresh");
  } else if (typeof fields === "object" && fields !== null) {
    for (const [name, value] of Object.entries(fields)) host("show", name, display(value));
  } else {
    throw new TypeError("show needs an object, or a function that returns one.");
  }
}

/** The generator sfc32, seeded with 16 hexadecimal digits. */
function seededRandom(seed) {
  let [a, b, c, counter] = [0, parseInt(seed.slice(8), 16), parseInt(seed.slice(0, 8), 16), 1];
  function next() {
    const result = (a + b + counter) | 0;
    counter = (counter + 1) | 0;
    a = b ^ (b >>> 9);
    b = (c + (c << 3)) | 0;
    c = (((c << 21) | (c >>> 11)) + result) | 0;
    return result >>> 0;
  }
  for (let round = 0; round < 16; round += 1) next();
  return () => ((next() >>> 5) * 2 ** 26 + (next() >>> 6)) / 2 ** 53;
}

Object.assign(globalThis, timers.functions, {
  global: globalThis,
  console: { log, info: log, debug: log, error, warn: error, trace: error },
  crypto: modules.get("crypto"),
  process,
  structuredClone,
  disk,
  show,
});

// The host reads line numbers from stack traces, so a program must not change their format.
Object.defineProperty(Error, "prepareStackTrace", { value: undefined, writable: true });
Error.stackTraceLimit = 32;

module.exports = {
  boot(seed, records) {
    Math.random = seededRandom(seed);
    bootRecords = records;
    runProgram();
  },
  line: (text) => process.stdin.emit("data", `${text}\n`),
  timer: timers.run,
  synced(records) {
    synced = records;
    while (waiting.length > 0 && waiting[0].records <= synced) waiting.shift().resolve();
  },
  refresh: () => show({ ...currentFields() }),
  describe: inspect,
};

// The parts of Node's built-in modules that a node needs.
"use strict";

const { host } = require("./host");
const timers = require("./timers").functions;
const { format, inspect } = require("./values");

class EventEmitter {
  static EventEmitter = EventEmitter;
  #listeners = new Map();

  on(name, listener, once = false) {
    this.#listeners.set(name, [...(this.#listeners.get(name) ?? []), { listener, once }]);
    return this;
  }

  once(name, listener) {
    return this.on(name, listener, true);
  }

  off(name, listener) {
    const others = this.#listeners.get(name)?.filter((entry) => entry.listener !== listener);
    this.#listeners.set(name, others ?? []);
    return this;
  }

  removeListener(name, listener) {
    return this.off(name, listener);
  }

  emit(name, ...values) {
    const entries = this.#listeners.get(name) ?? [];
    for (const { listener, once } of entries) {
      if (once) this.off(name, listener);
      listener.apply(this, values);
    }
    return entries.length > 0;
  }
}

/** Standard input delivers one whole line, as a string, in each `data` event. */
const stdin = Object.assign(new EventEmitter(), { setEncoding: () => stdin, resume: () => stdin });

class Interface extends EventEmitter {
  #receive = (data) => this.emit("line", data.slice(0, -1));

  constructor() {
    super();
    stdin.on("data", this.#receive);
  }

  close() {
    stdin.off("data", this.#receive);
    this.emit("close");
  }

  async *[Symbol.asyncIterator]() {
    const lines = [];
    let wake;
    this.on("line", (line) => {
      lines.push(line);
      wake?.();
    });
    for (;;) {
      if (lines.length === 0) await new Promise((resolve) => (wake = resolve));
      yield lines.shift();
    }
  }
}

const stream = (name) => ({
  write(text) {
    host(name, String(text));
    return true;
  },
});

const nowNs = () => Math.round(performance.now() * 1000) * 1000;

function hrtime([seconds, nanoseconds] = [0, 0]) {
  const elapsedNs = nowNs() - seconds * 1e9 - nanoseconds;
  return [Math.floor(elapsedNs / 1e9), elapsedNs % 1e9];
}
hrtime.bigint = () => BigInt(nowNs());

const process = Object.assign(new EventEmitter(), {
  stdin,
  stdout: stream("stdout"),
  stderr: stream("stderr"),
  argv: ["node", "program.js"],
  env: {},
  pid: 1,
  hrtime,
  uptime: () => performance.now() / 1000,
  nextTick: (callback, ...values) => queueMicrotask(() => callback(...values)),
  exit: (code = 0) => host("exit", code),
});

function assert(condition, message = "The assertion failed.") {
  if (!condition) throw Object.assign(new Error(message), { name: "AssertionError" });
}
assert.ok = assert;
assert.strictEqual = (actual, expected, message) => {
  if (!Object.is(actual, expected))
    assert(false, message ?? `Expected ${inspect(expected)}, but got ${inspect(actual)}.`);
};

const below = (bound) => Math.floor(Math.random() * bound);

const crypto = {
  randomInt: (from, to) => (to === undefined ? below(from) : from + below(to - from)),
  randomUUID: () =>
    "xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx".replace(/[xy]/g, (digit) =>
      (digit === "x" ? below(16) : 8 + below(4)).toString(16),
    ),
};

const sleep = (delayMs, value) =>
  new Promise((resolve) => timers.setTimeout(resolve, delayMs, value));

exports.modules = new Map(
  Object.entries({
    assert,
    crypto,
    events: EventEmitter,
    perf_hooks: { performance },
    process,
    readline: { createInterface: () => new Interface() },
    timers,
    "timers/promises": { setTimeout: sleep },
    util: { format, inspect },
  }),
);

// Node's timer functions. The host keeps the deadlines, and says which timer to run.
"use strict";

const { host } = require("./host");

const MAX_DELAY_MS = 2 ** 31 - 1;
const pending = new Map();
let lastId = 0;

class Timeout {
  #id = (lastId += 1);
  #delayUs;
  #zeroDelay;
  #run;
  #cleared = false;

  constructor(kind, callback, delayMs, values) {
    if (typeof callback !== "function") throw new TypeError("A timer needs a function to call.");
    // As in Node, a delay that is out of range becomes 1 ms.
    this.#zeroDelay = !(delayMs >= 1 && delayMs <= MAX_DELAY_MS);
    this.#delayUs = kind === "immediate" ? 0 : this.#zeroDelay ? 1000 : delayMs * 1000;
    this.#run = () => {
      if (kind === "interval") this.refresh();
      callback.apply(this, values);
    };
    this.refresh();
  }

  /** Starts the delay again. */
  refresh() {
    if (this.#cleared) return this;
    pending.set(this.#id, this.#run);
    host("setTimer", this.#id, this.#delayUs, Number(this.#zeroDelay));
    return this;
  }

  close() {
    this.#cleared = true;
    clear(this.#id);
    return this;
  }

  ref() {
    return this;
  }

  unref() {
    return this;
  }

  [Symbol.toPrimitive]() {
    return this.#id;
  }
}

function clear(timer) {
  if (timer instanceof Timeout) timer.close();
  else if (pending.delete(Number(timer))) host("clearTimer", Number(timer));
}

exports.functions = {
  setTimeout: (callback, delayMs, ...values) => new Timeout("timeout", callback, delayMs, values),
  setInterval: (callback, delayMs, ...values) => new Timeout("interval", callback, delayMs, values),
  setImmediate: (callback, ...values) => new Timeout("immediate", callback, 0, values),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};

exports.run = (id) => {
  const run = pending.get(id);
  pending.delete(id);
  run();
};

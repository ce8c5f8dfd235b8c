// Prints and copies values, much as Node does.
"use strict";

const MAX_DEPTH = 4;
const MAX_ITEMS = 100;
const IDENTIFIER = /^[A-Za-z_$][\w$]*$/;

function list(items, total, printItem) {
  const printed = [];
  for (const item of items) {
    if (printed.length === MAX_ITEMS) {
      printed.push(`... ${total - MAX_ITEMS} more`);
      break;
    }
    printed.push(printItem(item));
  }
  return total === 0 ? "" : ` ${printed.join(", ")} `;
}

function print(value, parents) {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return `[Function ${value.name}]`;
  if (typeof value !== "object" || value === null) return String(value);
  if (value instanceof Error || value instanceof RegExp) return String(value);
  if (value instanceof Date) return value.toJSON() ?? "Invalid Date";
  if (parents.includes(value)) return "[Circular]";
  if (parents.length > MAX_DEPTH) return Array.isArray(value) ? "[Array]" : "[Object]";
  const path = [...parents, value];
  const inner = (item) => print(item, path);
  if (Array.isArray(value)) return `[${list(value, value.length, inner)}]`;
  if (value instanceof Set) return `Set(${value.size}) {${list(value, value.size, inner)}}`;
  if (value instanceof Map)
    return `Map(${value.size}) {${list(value, value.size, (entry) => entry.map(inner).join(" => "))}}`;
  const keys = Object.keys(value);
  const field = (key) => `${IDENTIFIER.test(key) ? key : inner(key)}: ${inner(value[key])}`;
  const name = value.constructor?.name ?? "Object";
  return `${name === "Object" ? "" : `${name} `}{${list(keys, keys.length, field)}}`;
}

/** A value on one line. */
const inspect = (value) => print(value, []);

/** Like `inspect`, but a string is left as it is. */
const display = (value) => (typeof value === "string" ? value : inspect(value));

const PLACEHOLDERS = {
  s: display,
  d: Number,
  i: (value) => Number.parseInt(value, 10),
  f: Number.parseFloat,
  j: JSON.stringify,
  o: inspect,
  O: inspect,
};

const withStack = (error) => `${String(error)}\n${error.stack}`.trimEnd();

/** The arguments of `console.log` as text. */
function format(...values) {
  if (values.length > 1 && typeof values[0] === "string" && values[0].includes("%")) {
    const text = values.shift().replace(/%([sdifjoO%])/g, (match, letter) => {
      if (letter === "%") return "%";
      return values.length > 0 ? PLACEHOLDERS[letter](values.shift()) : match;
    });
    values.unshift(text);
  }
  return values.map((value) => (value instanceof Error ? withStack : display)(value)).join(" ");
}

function clone(value, copies) {
  if (typeof value === "function" || typeof value === "symbol")
    throw new DOMException(`${inspect(value)} could not be cloned.`, "DataCloneError");
  if (typeof value !== "object" || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  const inner = (item) => clone(item, copies);
  const remember = (copy) => copies.set(value, copy).get(value);
  if (value instanceof Date) return remember(new Date(value));
  if (value instanceof RegExp) return remember(new RegExp(value));
  if (value instanceof ArrayBuffer) return remember(value.slice(0));
  if (ArrayBuffer.isView(value)) {
    const length = value.length ?? value.byteLength;
    return remember(new value.constructor(inner(value.buffer), value.byteOffset, length));
  }
  if (value instanceof Error)
    return remember(Object.assign(new Error(value.message), { name: value.name }));
  if (value instanceof Map) {
    const copy = remember(new Map());
    for (const [key, item] of value) copy.set(inner(key), inner(item));
    return copy;
  }
  if (value instanceof Set) {
    const copy = remember(new Set());
    for (const item of value) copy.add(inner(item));
    return copy;
  }
  // Spreading keeps a key named `__proto__` an ordinary key.
  const copy = remember(Array.isArray(value) ? Array.prototype.slice.call(value) : { ...value });
  for (const key of Object.keys(value)) copy[key] = inner(copy[key]);
  return copy;
}

module.exports = { inspect, display, format, structuredClone: (value) => clone(value, new Map()) };

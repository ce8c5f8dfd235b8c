// Collects one crate's assertions, counts them, and records what could not be asserted.
import { angled, Inexpressible, where } from "./syntax.mjs";

/** @import { Clauses } from "./syntax.mjs" */

export class Output {
  /** @type {string[]} */
  lines = [];
  /** How many things of each kind are asserted. @type {Map<string, number>} */
  counts = new Map();
  /** @type {string[]} */
  skipped = [];
  /** @type {Set<string>} */
  #names = new Set();

  /** @param {string} kind @param {number} amount */
  count(kind, amount = 1) {
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + amount);
  }

  /** Counts what `print` returns, or records why it could not be printed.
   * @template T @param {string} kind @param {string} subject @param {() => T} print */
  attempt(kind, subject, print) {
    try {
      const printed = print();
      this.count(kind);
      return printed;
    } catch (error) {
      if (!(error instanceof Inexpressible)) throw error;
      this.skipped.push(`${subject} (${kind}): ${error.message}`);
      return undefined;
    }
  }

  /** Adds an assertion, and returns whether it could be printed.
   * @param {string} kind @param {string} subject @param {() => string} print */
  assert(kind, subject, print) {
    const line = this.attempt(kind, subject, print);
    if (line !== undefined) this.lines.push(line);
    return line !== undefined;
  }

  /** An unused identifier made from the end of a path. @param {string} subject */
  name(subject) {
    const plain = subject.replace(/^</, "").replace(/[< >].*>(?=::|$)|>/, "");
    const stem = plain.split("::").slice(-2).join("_").replaceAll(/\W+/g, "_");
    let name = `_${stem}`;
    for (let number = 2; this.#names.has(name); number += 1) name = `_${stem}_${number}`;
    this.#names.add(name);
    return name;
  }

  /** A function that is checked but never called.
   * @param {string} subject @param {Clauses} clauses @param {string} signature @param {string} body */
  fn(subject, { params, predicates }, signature, body) {
    return `fn ${this.name(subject)}${angled(params)}${signature}${where(predicates)} { ${body} }`;
  }

  /** Requires a type to satisfy bounds wherever the clauses hold.
   * @param {string} self @param {Clauses} clauses @param {string} bounds */
  satisfies(self, { params, names, predicates }, bounds) {
    const name = this.name(self);
    // The compiler checks a where clause without parameters on the spot.
    if (params.length === 0) return `fn ${name}() where ${self}: ${bounds} {}`;
    const [declared, rest] = [angled(params), `${where(predicates)} {}`];
    return `trait ${name}${declared}: ${bounds}${rest} impl${declared} ${name}${angled(names)} for ${self}${rest}`;
  }
}

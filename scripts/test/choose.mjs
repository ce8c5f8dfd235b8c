// Chooses parts and checks by the words of a command line.
import { Failure } from "../lib/stages.mjs";

/** @typedef {import("./runner.mjs").Part} Part */

/** @param {{ name: string }} check @param {string} word */
const matches = (check, word) => check.name.toLowerCase().includes(word.toLowerCase());

/**
 * The parts with these names. Any other word chooses the checks whose name contains it, or else the
 * stages of the set-up.
 * @param {Part[]} usual What is run if there are no words.
 * @param {string[]} words
 * @param {Part[]} [onRequest] Further parts that words can choose.
 * @returns {Part[]}
 */
export function choose(usual, words, onRequest = []) {
  if (words.length === 0) return usual;
  const parts = [...usual, ...onRequest];
  const names = parts.map(({ name }) => name);
  const others = words.filter((word) => !names.includes(word));
  const checks = parts.flatMap((part) => part.checks);
  const needs = parts.flatMap((part) => part.needs);
  const stages = others.flatMap((word) => {
    const found = [checks, needs].map((some) => some.filter((stage) => matches(stage, word)));
    const first = found.find((some) => some.length > 0);
    if (first) return first;
    throw new Failure(
      `No part or check is called “${word}”. The parts are: ${names.join(", ")}. ` +
        "--list shows their checks. Only npm run test:all knows the long parts.",
    );
  });
  /** @param {Part} part @returns {Part[]} */
  const narrowed = (part) => {
    const own = part.checks.filter((check) => stages.includes(check));
    if (own.length > 0) return [{ ...part, checks: own, runsBeside: false }];
    const last = part.needs.findLastIndex((stage) => stages.includes(stage));
    return last < 0 ? [] : [{ name: part.name, needs: part.needs.slice(0, last + 1), checks: [] }];
  };
  return parts.flatMap((part) => (words.includes(part.name) ? [part] : narrowed(part)));
}

/** What `--list` prints. @param {Part[]} parts */
export const listOf = (parts) =>
  parts.flatMap(({ name, checks }) => [name, ...checks.map((it) => `  ${it.name}`)]).join("\n");

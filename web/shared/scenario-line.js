// Says what a line of a scenario is, and where its parts are, for code that has no engine to ask. It
// follows the engine's parser (`language/parse.rs`), but validates nothing.
// `tests/node/scenario-lines.test.ts` compares the two.

import { lex, stringOf } from "./scenario-tokens.js";

/** @typedef {import("./scenario-tokens.js").Token} Token */
/** @typedef {{ start: number, end: number }} Span */

/**
 * @typedef {object} Line
 * @property {string} keyword The first word. It is `|` in a program, and empty without a statement.
 * @property {Token[]} tokens The statement, with its keyword. A link such as `n1 -> n2` is one token,
 *   and so is the line's time.
 * @property {Token | undefined} time The time of an `at` or `end` line.
 * @property {Token[]} action What follows `at TIME` or `when EVENT:`. Other lines have none.
 * @property {number} start
 * @property {number} end Where the line's ending begins.
 */

/** @type {readonly [spellings: RegExp, us: number][]} */
const UNITS = [
  [/^(?:[uµμ]s|usec|microseconds?)$/i, 1],
  [/^(?:ms|msec|milliseconds?)$/i, 1e3],
  [/^(?:s|secs?|seconds?)$/i, 1e6],
  [/^(?:m|mins?|minutes?)$/i, 6e7],
  [/^(?:h|hours?)$/i, 36e8],
];

/** A duration such as `250ms` or `1.5s`, in µs. @param {string} word @returns {number | undefined} */
export function durationUs(word) {
  const [, number, unit = ""] = /^(\d+\.?\d*)(\D+)$/.exec(word) ?? [];
  const us = UNITS.find(([spellings]) => spellings.test(unit))?.[1];
  return us && Math.round(Number(number) * us);
}

/** Whether a word is a name such as `n3` or `c1`. @param {string} word @returns {boolean} */
export const isNodeName = (word) => /^[a-z]\d+$/.test(word);

/** @param {Token | undefined} token @returns {boolean} */
const isNumber = (token) => /^\d/.test(token?.text ?? "");

/** @param {Token[]} parts @param {Token["kind"]} kind @returns {Token} */
function joined(parts, kind) {
  const text = wordsOf(parts).join("");
  return { kind, text, value: text, ...spanOf(parts) };
}

/** Returns the time that begins at this place, after joining it with a unit that stands apart.
 * @param {Token[]} tokens @param {number} place @returns {Token | undefined} */
export function joinTime(tokens, place) {
  const [number, unit] = tokens.slice(place, place + 2);
  if (number && unit && !isNumber(unit) && durationUs(number.text + unit.text) !== undefined)
    tokens.splice(place, 2, joined([number, unit], "word"));
  return isNumber(number) ? tokens[place] : undefined;
}

/** Makes one token of each link. @param {Token[]} tokens @returns {Token[]} */
function withLinks(tokens) {
  /** @type {Token[]} */
  const result = [];
  for (const token of tokens) {
    const [from, arrow] = result.slice(-2);
    // A dash after a number makes a range.
    const isLink =
      ["->", "--"].includes(arrow?.text ?? "") && from?.kind === "word" && !isNumber(from);
    result.push(isLink ? joined([...result.splice(-2), token], "link") : token);
  }
  return result;
}

/** @param {string} source One line. @param {number} [start] Its index in the scenario.
 * @returns {Line} */
export function readLine(source, start = 0) {
  const lexed = lex(source, start).tokens;
  const keyword = lexed[0]?.text ?? "";
  // In a design's `request users buy -> app`, the arrow leads from a request to a part.
  const tokens = keyword === "request" || keyword === "on" ? lexed : withLinks(lexed);
  const time = keyword === "at" || keyword === "end" ? joinTime(tokens, 1) : undefined;
  const action = keyword === "at" ? tokens.slice(time ? 2 : 1) : actionAfterEvent(tokens);
  return { keyword, tokens, time, action, start, end: start + source.length };
}

/** A caption needs no colon before it. @param {Token[]} tokens @returns {Token[]} */
function actionAfterEvent(tokens) {
  if (tokens[0]?.text !== "when") return [];
  const place = tokens.findIndex(({ text }, k) => k > 1 && (text === ":" || text === "say"));
  return place < 0 ? [] : tokens.slice(tokens[place]?.text === ":" ? place + 1 : place);
}

/** @param {string} line @returns {string} */
export const keywordIn = (line) => lex(line).tokens[0]?.text ?? "";

/** @param {string} line @returns {boolean} */
export const isProgramLine = (line) => line.includes("|") && keywordIn(line) === "|";

/** @param {readonly Token[]} tokens @returns {string[]} */
export const wordsOf = (tokens) => tokens.map(({ text }) => text);

/** From the first of these tokens to the last. @param {readonly Token[]} tokens @returns {Span} */
export const spanOf = (tokens) => ({ start: tokens[0]?.start ?? 0, end: tokens.at(-1)?.end ?? 0 });

/** The time, in µs, and the action's words, if this is an `at` line.
 * @param {string} line @returns {{ timeUs: number, action: string[] } | undefined} */
export function timedActionIn(line) {
  const { keyword, time, action } = readLine(line);
  const timeUs = keyword === "at" ? durationUs(time?.text ?? "") : undefined;
  return timeUs === undefined ? undefined : { timeUs, action: wordsOf(action) };
}

/** Whether a line acts on one message, such as `n3->n1 append #4`. @param {Line} line @returns {boolean} */
export const namesMessage = ({ tokens }) => tokens.some(({ text }) => text[0] === "#");

/**
 * @typedef {object} Caption
 * @property {string} text
 * @property {string} under The second line; empty if there is none.
 * @property {boolean} asks
 * @property {Span | undefined} bearsOut The words `bears out "ANSWER"`, with the blanks before them.
 */

/** @param {string} line @returns {Caption | undefined} */
export function captionIn(line) {
  const action = line.includes("say") ? readLine(line).action : [];
  const [verb, first, second] = action;
  if (verb?.text !== "say" || first?.kind !== "string") return undefined;
  const [before, bears, , answer] = action.slice(-4);
  const isBorneOut = before && bears?.text === "bears" && answer;
  return {
    text: first.value,
    under: stringOf(second) ?? "",
    asks: second?.text === "ask",
    bearsOut: isBorneOut ? { start: before.end, end: answer.end } : undefined,
  };
}

/** A scenario's first line that begins with these words and passes the test. Its positions are
 * indices in the scenario.
 * @param {string} scenario @param {string} beginning Such as `seed` or `set heartbeat`.
 * @param {(line: Line) => boolean} [test] @returns {Line | undefined} */
export function findLine(scenario, beginning, test = () => true) {
  const words = beginning.split(" ");
  for (const { 0: source, index } of scenario.matchAll(/[^\r\n]+/g)) {
    const line = words.every((word) => source.includes(word)) && readLine(source, index);
    if (line && words.every((word, k) => line.tokens[k]?.text === word) && test(line)) return line;
  }
  return undefined;
}

/** @param {string} scenario @param {string} keyword @returns {boolean} */
export const hasLine = (scenario, keyword) =>
  scenario.includes(keyword) && findLine(scenario, keyword) !== undefined;

/** @param {string} text @param {Span} span @param {string} replacement @returns {string} */
export const replaced = (text, { start, end }, replacement) =>
  text.slice(0, start) + replacement + text.slice(end);

/** Removes a line that `findLine` has found, with its ending.
 * @param {string} scenario @param {Line | undefined} line @returns {string} */
export const withoutLine = (scenario, line) =>
  line ? scenario.slice(0, line.start) + scenario.slice(line.end).replace(/^\r?\n/, "") : scenario;

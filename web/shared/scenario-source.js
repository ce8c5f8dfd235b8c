// Reads what the page and the scripts need from a scenario without an engine: comments, the directives
// in them, and the `protocol` line. It follows the engine's lexer and the crate
// `happens-before-directives`, and all are tested against `tests/language/lines.json`.

const BLANK = String.raw`[\s\u200b\u2060]`;
const STRING = String.raw`"(?:[^"\\]|\\.)*"|[“”„](?:[^"“”\\]|\\.)*["“”]`;
const WORD = String.raw`(?:(?!//|->|--)[^\s\u200b\u2060"“”„|,=:#])+`;
/** The `#4` in `n3->n1 append #4` begins no comment. */
const MESSAGE = String.raw`(?<!<)(?:->|→)${BLANK}*${WORD}${BLANK}+(?=\p{L})${WORD}${BLANK}*#\d+(?=${BLANK}|:|$)`;
/** A line up to its comment. A string that is not closed ends the match too. */
const STATEMENT = new RegExp(`^(?:${STRING}|${MESSAGE}|(?!//)[^#"“”„])*`, "u");
const PROGRAM_LINE = new RegExp(`^${BLANK}*\\|`);

const KEYWORD =
  /^\s*(chapter|position|summary|keywords|digest|figure|name|place|button|compare|point|run|program|hint|start|solution|also|wrong|was|challenge|requires|forbids|allows|at most \d+|explanation(?: if [^:#]*[^\s:#])?)\s*:/;
/** Tools append these to a line that may have a comment already. */
const CAN_FOLLOW_COMMENT = new Set(["point", "run", "digest"]);
const ABOUT_PICTURE = new Set(["figure", "name", "place", "button", "compare"]);

const PROTOCOL = new RegExp(
  `^${BLANK}*protocol${BLANK}+(${WORD})(?:${BLANK}+with${BLANK}+bugs?${BLANK}+(${WORD}(?:${BLANK}*,${BLANK}*${WORD})*))?`,
);

/**
 * `KEYWORD: TEXT` in a comment.
 * @typedef {object} Directive
 * @property {string} keyword Such as `hint`, `at most 2` or `explanation if kill`.
 * @property {string} text The rest of the line, trimmed. It includes any directive that follows.
 * @property {number} start The index in the line of the `#` or `//` before it.
 */

/** A line without its comment. A line of a program has none.
 * @param {string} line @returns {string} */
export function statementIn(line) {
  const statement = STATEMENT.exec(line)?.[0] ?? "";
  return PROGRAM_LINE.test(line) || !/^[#/]/.test(line.slice(statement.length)) ? line : statement;
}

/** Whether a line is blank or has only a comment. @param {string} line @returns {boolean} */
export const isCommentOrBlank = (line) => statementIn(line).trim() === "";

/** The directives in a line. A directive begins its comment, except that `point:`, `run:` and
 * `digest:` may also follow a further `#`.
 * @param {string} line @returns {Directive[]} */
export function directivesIn(line) {
  const first = statementIn(line).length;
  const markers = [...line.slice(first).matchAll(/^\/\/|#/g)];
  return markers.flatMap(({ 0: marker, index }) => {
    const rest = line.slice(first + index + marker.length);
    const [head = "", keyword] = KEYWORD.exec(rest) ?? [];
    if (keyword === undefined || (index > 0 && !CAN_FOLLOW_COMMENT.has(keyword))) return [];
    return [{ keyword, text: rest.slice(head.length).trim(), start: first + index }];
  });
}

/** A line's first directive with this keyword.
 * @param {string} line @param {string} keyword @returns {Directive | undefined} */
export const directiveIn = (line, keyword) =>
  directivesIn(line).find((it) => it.keyword === keyword);

/** The text of the directive with this keyword, if the line has nothing else.
 * @param {string} line @param {string} keyword @returns {string | undefined} */
export const noteIn = (line, keyword) =>
  isCommentOrBlank(line) ? directiveIn(line, keyword)?.text : undefined;

/** Whether a line describes the scenario's picture. @param {string} line @returns {boolean} */
export const isAboutPicture = (line) =>
  isCommentOrBlank(line) && directivesIn(line).some(({ keyword }) => ABOUT_PICTURE.has(keyword));

/**
 * A `protocol` line.
 * @typedef {object} ProtocolLine
 * @property {string} name The protocol's name as it is written, which may be an alias.
 * @property {string[]} bugs
 * @property {number} end The index in the scenario after the last bug, or else after the name.
 * @property {number} lineEnd The index at which the line's ending begins.
 */

/** A scenario's first `protocol` line. @param {string} scenario @returns {ProtocolLine | undefined} */
export function protocolLineIn(scenario) {
  for (const { 0: line, index } of scenario.matchAll(/[^\r\n]+/g)) {
    const [all = "", name, bugs = ""] = PROTOCOL.exec(line) ?? [];
    if (name === undefined) continue;
    const list = bugs.split(",").map((bug) => bug.trim());
    const [end, lineEnd] = [index + all.length, index + line.length];
    return { name, bugs: list.filter(Boolean), end, lineEnd };
  }
  return undefined;
}

/** The name in that line; empty if there is none. @param {string} scenario @returns {string} */
export const protocolIn = (scenario) => protocolLineIn(scenario)?.name ?? "";

// Splits one line of a scenario into tokens, by the rules of the engine's lexer (`language/lex.rs`).

const BLANK = String.raw`\s\x85\u200b\u2060`;
const STRING = String.raw`"((?:[^"\\]|\\.?)*)"?|[“”„]((?:[^"“”\\]|\\.?)*)["“”]?`;
const SYMBOL = String.raw`<?->|--|\.\.|[→–—…|:,=]|#\d+(?![^${BLANK}:])`;
const WORD = String.raw`(?:(?!<?->|--|\.\.|//|:(?!\d))[^${BLANK}"“”„→–—…|,=#])+`;
/** At a comment or at the end of the line, this matches only the blanks before it. */
const TOKEN = new RegExp(`[${BLANK}]*(${STRING}|(${SYMBOL})|${WORD})?`, "suy");
const BLANK_IN_STRING = new RegExp(String.raw`[${BLANK}\p{Cc}]`, "gu");

/** @type {Readonly<Record<string, string>>} */
const PLAIN_SYMBOLS = { "→": "->", "<->": "--", "–": "--", "—": "--", "…": ".." };

/**
 * @typedef {object} Token
 * @property {"word" | "string" | "symbol" | "link"} kind Only `readLine` makes links.
 * @property {string} text A symbol is in its plain form. A string has its quotes, so it equals no word.
 * @property {string} value The same, except that a string is without its quotes and escapes.
 * @property {number} start
 * @property {number} end
 */

/** The tokens of a line, and where its comment begins, which is at its end if it has none. A string
 * that is not closed takes the rest of the line. A line of a program has only its `|`.
 * @param {string} line @param {number} [offset] Is added to every position.
 * @returns {{ tokens: Token[], commentStart: number }} */
export function lex(line, offset = 0) {
  /** @type {Token[]} */
  const tokens = [];
  TOKEN.lastIndex = 0;
  while (tokens[0]?.text !== "|") {
    const [, raw = "", plain, typographic, symbol] = TOKEN.exec(line) ?? [];
    const end = offset + TOKEN.lastIndex;
    const start = end - raw.length;
    if (raw === "" || (raw[0] === "#" && !endsInMessageType(tokens)))
      return { tokens, commentStart: start };
    const string = plain ?? typographic;
    const kind = symbol ? "symbol" : string === undefined ? "word" : "string";
    const text = (symbol && PLAIN_SYMBOLS[symbol]) ?? raw;
    const value = string?.replaceAll(/\\(["\\])/g, "$1").replaceAll(BLANK_IN_STRING, " ") ?? text;
    tokens.push({ kind, text, value, start, end });
  }
  return { tokens, commentStart: offset + line.length };
}

/** The value of a token that is a string. @param {Token | undefined} token @returns {string | undefined} */
export const stringOf = (token) => (token?.kind === "string" ? token.value : undefined);

/** The `#4` after `n3->n1 append` begins no comment. @param {Token[]} tokens @returns {boolean} */
function endsInMessageType(tokens) {
  const [arrow, to, type] = tokens.slice(-3);
  const areWords = to?.kind === "word" && type?.kind === "word";
  return arrow?.text === "->" && areWords && /^\p{Alphabetic}/u.test(type.text);
}

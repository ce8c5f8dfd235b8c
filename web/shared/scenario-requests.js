// Reads the operations that a line of a scenario gives to a client.

import { isNodeName, joinTime, readLine, wordsOf } from "./scenario-line.js";

/**
 * @typedef {object} Request
 * @property {string} client
 * @property {string} name The operation.
 * @property {string[]} words Its arguments as they are written, with any quotes.
 * @property {string} keyword That of its line: `at`, `when`, or `client` if it is repeated.
 */

/** @param {string} line @returns {Request[]} */
export function requestsIn(line) {
  const { keyword, tokens, action } = readLine(line);
  const every = keyword === "client" ? wordsOf(tokens).indexOf("every") : -1;
  const repeats = every > 0 && joinTime(tokens, every + 1);
  const own = repeats ? [...tokens.slice(1, 2), ...tokens.slice(every + 2)] : action;
  const [client = "", ...calls] = wordsOf(own);
  if (!isNodeName(client)) return [];
  // No argument can contain a space.
  return calls
    .join(" ")
    .split(" or ")
    .map((call) => {
      const [name = "", ...words] = call.split(" ");
      return { client, name, words, keyword };
    });
}

// Makes the crude mutants of a program: each drops a statement, negates a condition, or changes a bound by one.
import { parseSync, Visitor } from "vite";

/** @typedef {import("vite").ESTree.Node} Node */

/** @type {Record<string, string>} */
const OFF_BY_ONE = { "<": "<=", "<=": "<", ">": ">=", ">=": ">" };
/** A larger number is a time or a code, which one more or less does not change in kind. */
const BOUND_MAX = 9;

/** @param {string} source @returns {{ name: string, code: string }[]} */
export function crudeMutantsOf(source) {
  /** @type {{ name: string, code: string }[]} */
  const mutants = [];
  /** @param {Node} node */
  const text = (node) => source.slice(node.start, node.end);
  /** @param {Node} node @param {string} replacement */
  const replace = (node, replacement) => {
    const line = source.slice(0, node.start).split("\n").length;
    const [before, after] = [text(node), replacement].map((it) => it.split("\n", 1)[0]);
    const code = source.slice(0, node.start) + replacement + source.slice(node.end);
    mutants.push({ name: `line ${line}: ${before} → ${after}`, code });
  };
  /** @param {{ test: Node }} node */
  const negate = ({ test }) => replace(test, `!(${text(test)})`);
  new Visitor({
    ExpressionStatement: (node) => replace(node, ";"),
    ReturnStatement: (node) => replace(node, ";"),
    IfStatement: negate,
    WhileStatement: negate,
    ConditionalExpression: negate,
    BinaryExpression(node) {
      const other = OFF_BY_ONE[node.operator];
      if (other) replace(node, `${text(node.left)} ${other} ${text(node.right)}`);
    },
    Literal(node) {
      if (typeof node.value !== "number" || node.value > BOUND_MAX) return;
      for (const step of [1, -1]) replace(node, `(${node.value + step})`);
    },
  }).visit(parseSync("node.js", source).program);
  return mutants;
}

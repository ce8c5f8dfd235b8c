// Makes the mutants of a program: copies with one small mechanical change each. It knows nothing of Raft,
// except that it leaves the reports alone.
import { parseSync, Visitor } from "vite";

/** @typedef {import("vite").ESTree.Node} Node */
/**
 * @typedef {object} Mutant
 * @property {string} name The place and the change. It does not depend on line numbers.
 * @property {string} place The top-level function or handler that was changed.
 * @property {string} code
 */

/** @type {Record<string, string[]>} */
const COMPARISONS = {
  "<": ["<="],
  "<=": ["<"],
  ">": [">="],
  ">=": [">"],
  "===": ["<=", ">="],
  "!==": ["<", ">"],
};
/** Only these operands are treated as numbers, for which an inequality makes sense. */
const ORDERED = /term|index|length/i;
const QUOTED_MAX = 70;

/** @param {string} source @returns {Mutant[]} */
export function mutantsOf(source) {
  const { program } = parseSync("node.js", source);
  /** @param {Node} node */
  const text = (node) => source.slice(node.start, node.end);
  /** @param {Node} statement */
  const placeOf = (statement) =>
    /^(?:async )?(?:function|const|let) (\w+)|^[\w.]+\("(\w+)", \(/
      .exec(text(statement))
      ?.slice(1)
      .join("");
  const storing = program.body.filter((it) => text(it).includes("node.disk")).map(placeOf);
  /** @param {Node} statement */
  const usesDisk = (statement) =>
    text(statement).includes("node.disk") ||
    storing.some((name) => text(statement).includes(`${name}(`));

  /** @type {Mutant[]} */
  const mutants = [];
  for (const statement of program.body) {
    const place = placeOf(statement);
    if (place === undefined || place === "report") continue;
    /** @type {Change} */
    const change = (start, end, replacement, words) => {
      const code = source.slice(0, start) + replacement + source.slice(end);
      const name = `${place}: ${words ?? `${quoted(source.slice(start, end))} → ${quoted(replacement)}`}`;
      if (mutants.some((it) => it.code === code)) return;
      const earlier = mutants.filter((it) => it.name.replace(/ #\d+$/, "") === name).length;
      mutants.push({ name: earlier > 0 ? `${name} #${earlier + 1}` : name, place, code });
    };
    new Visitor(operators(change, text, usesDisk)).visit({ ...program, body: [statement] });
  }
  return mutants;
}

/** @typedef {(start: number, end: number, replacement: string, words?: string) => void} Change */

/** @param {string} code */
function quoted(code) {
  const line = code.replaceAll(/\s+/g, " ");
  return line.length > QUOTED_MAX ? `${line.slice(0, QUOTED_MAX)}…` : line;
}

/**
 * @param {Change} change
 * @param {(node: Node) => string} text
 * @param {(statement: Node) => boolean} usesDisk
 * @returns {ConstructorParameters<typeof Visitor>[0]}
 */
function operators(change, text, usesDisk) {
  /** @param {Node} node @param {string} replacement @param {string} [words] */
  const replace = (node, replacement, words) => change(node.start, node.end, replacement, words);
  /** @param {Node} node @param {Node[]} parts */
  const keepOne = (node, parts) => {
    for (const part of parts) {
      const other = parts
        .filter((it) => it !== part)
        .map(text)
        .join(", ");
      replace(node, `(${text(part)})`, `${quoted(text(node))} without ${quoted(other)}`);
    }
  };
  return {
    ExpressionStatement(node) {
      if (!text(node).startsWith("report(")) replace(node, ";", `drop ${quoted(text(node))}`);
    },
    IfStatement({ test }) {
      for (const value of ["true", "false"]) replace(test, value);
    },
    LogicalExpression(node) {
      keepOne(node, [node.left, node.right]);
    },
    BinaryExpression(node) {
      const { left, operator, right } = node;
      const isOrdered =
        operator.length < 3 || (ORDERED.test(text(node)) && !/null|undefined|"/.test(text(right)));
      for (const other of isOrdered ? (COMPARISONS[operator] ?? []) : [])
        replace(node, `${text(left)} ${other} ${text(right)}`);
      if (["+", "-"].includes(operator) && text(right) === "1") replace(node, `(${text(left)})`);
    },
    AwaitExpression(node) {
      if (usesDisk(node)) replace(node, text(node.argument));
    },
    CallExpression(node) {
      const callee = text(node.callee);
      if (callee === "Math.min" || callee === "Math.max") keepOne(node, node.arguments);
      if (callee === "node.disk.sync().then") replace(node.callee, "Promise.resolve().then");
    },
    // Most pairs of statements commute, but a step that uses the disk seldom does.
    BlockStatement({ body }) {
      for (const [i, second] of body.entries()) {
        const first = body[i - 1];
        const isStep = (/** @type {Node} */ it) =>
          !/Declaration|Return/.test(it.type) && !text(it).startsWith("report(");
        if (!first || !isStep(first) || !isStep(second) || !(usesDisk(first) || usesDisk(second)))
          continue;
        const words = `swap ${quoted(text(first))} and ${quoted(text(second))}`;
        change(first.start, second.end, `${text(second)}\n${text(first)}`, words);
      }
    },
  };
}

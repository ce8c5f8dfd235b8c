// The data behind the playground's dialogs: the list of protocols and the language reference.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../lib/stages.mjs";
import { starter } from "./starters.mjs";
import { protocolIn } from "../../web/shared/scenario-source.js";

/** @typedef {import("../../web/engine/interface.js").CatalogueEntry} CatalogueEntry */
/** @typedef {import("../../web/engine/interface.js").Declaration} Declaration */
/** @typedef {import("../../web/engine/interface.js").EngineClass} EngineClass */

const PROTOCOLS = join(ROOT, "core/crates/protocols/src");
const LANGUAGE = "docs/reference/scenario-language.md";
const DESIGNS = "docs/reference/design-language.md";
const LIBRARY = "docs/reference/javascript-nodes.md";

/** @param {string} file */
const read = (file) => readFileSync(file, "utf8").replaceAll("\r\n", "\n");

/** @param {string} markdown */
const withoutLinks = (markdown) => markdown.replaceAll(/\[([^\]]+)\]\([^)]+\)/g, "$1");

/** The first paragraph of each protocol's README, by the README's title. */
function summaries() {
  const files = readdirSync(PROTOCOLS).map((folder) => join(PROTOCOLS, folder, "README.md"));
  return new Map(
    files.filter(existsSync).map((file) => {
      const [heading = "", summary = ""] = read(file).split("\n\n");
      return [
        heading.slice(2),
        withoutLinks(summary).replaceAll("\n", " ").replaceAll(/[`*]/g, ""),
      ];
    }),
  );
}

/**
 * @param {EngineClass} Engine @param {Declaration[]} declarations
 * @param {Pick<CatalogueEntry, "text" | "keywords">[]} catalogue
 * @returns {import("../../web/engine/interface.js").ProtocolEntry[]}
 */
export function protocolList(Engine, declarations, catalogue) {
  const summaryOf = summaries();
  // The user's own nodes have a starter for each workload, and cannot be compared with a protocol.
  const builtIn = declarations.filter(({ name }) => !["maelstrom", "raft-lab"].includes(name));
  return builtIn.map((declaration) => {
    const { name, title, operations, checks } = declaration;
    const summary = summaryOf.get(title);
    if (summary === undefined)
      throw new Error(`No README.md in ${PROTOCOLS} begins with the line "# ${title}".`);
    const own = catalogue.filter(({ text }) => protocolIn(text) === name);
    const keywords = new Set(own.flatMap((entry) => entry.keywords.split(/\s*,\s*/)));
    const scenarios = own.map(({ text }) => text);
    return {
      name,
      title,
      summary,
      keywords: [...keywords].join(" "),
      operations: operations.map((it) => [it.name, ...it.arguments].join(" ")),
      checks: checks.map(({ formal }) => formal),
      starter: starter(Engine, declaration, scenarios),
    };
  });
}

/** The rows of a table of code and its meaning. @param {string} body */
function rowsOf(body) {
  return body
    .split("\n")
    .slice(2)
    .map((row) => {
      // A bar within a cell is escaped, or is between backticks.
      const cells = [...row.matchAll(/\|((?:`[^`]*`|\\\||[^|])+)/g)];
      const [code = "", meaning = ""] = cells.map(([, cell = ""]) =>
        cell.replaceAll("\\|", "|").trim(),
      );
      return { examples: code.replaceAll("`", "").split("<br>"), meaning: withoutLinks(meaning) };
    });
}

/** The manual's tables of the scenario language, which are generated from the parser. */
export function languageReference() {
  const designs = read(join(ROOT, DESIGNS));
  const manual = read(join(ROOT, LANGUAGE)) + designs;
  const table = (/** @type {string} */ name) => {
    const body = new RegExp(`<!-- table: ${name} -->\\n([^]*?)\\n<!-- end -->`).exec(manual)?.[1];
    if (body === undefined) throw new Error(`${LANGUAGE} and ${DESIGNS} have no table "${name}".`);
    return rowsOf(body);
  };
  return {
    statements: table("statements"),
    actions: table("actions"),
    selectors: table("selectors"),
    events: table("events"),
    properties: table("properties"),
    design: {
      lines: rowsOf(/^\| Line \|.*(?:\n\|.*)+/m.exec(designs)?.[0] ?? ""),
      steps: table("steps"),
      partSettings: table("part-settings"),
      callSettings: table("call-settings"),
      metrics: table("metrics"),
    },
    library: [
      ...read(join(ROOT, LIBRARY)).matchAll(/^\| (?:Call|Method) \|.*(?:\n\|.*)+/gm),
    ].flatMap(([body]) => rowsOf(body)),
  };
}

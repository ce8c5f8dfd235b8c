// What the element `<happens-before>` is made of, read off the comments of its source: the manifest
// that editors and catalogues of elements read, and the tables in the package's README.
// `node scripts/build/manifest.mjs` writes the tables anew.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { create, ts } from "@custom-elements-manifest/analyzer/index.js";
import { ROOT } from "../lib/stages.mjs";

const SOURCE = "web/widget/element.ts";
const RUN = "web/package/run.ts";
export const README = join(ROOT, "package/README.md");
const TABLES = /(?<=<!--tables-->\n)[^]*(?=<!--\/tables-->)/;
const RUN_TABLE = /(?<=<!--run-->\n)[^]*(?=<!--\/run-->)/;

/** @typedef {import("@custom-elements-manifest/analyzer/index.js").Part} Part */

/** What a file declares, without what is private. @param {string} file */
function read(file) {
  const text = readFileSync(join(ROOT, file), "utf8");
  const source = ts.createSourceFile("dist/index.js", text, ts.ScriptTarget.ES2022, true);
  const made = create({ modules: [source], plugins: [], context: { dev: false } });
  for (const { declarations } of made.modules)
    for (const known of declarations)
      // A function has none.
      if ("members" in known)
        known.members = known.members.filter(({ privacy }) => privacy !== "private");
  return made;
}

/** The manifest: see https://github.com/webcomponents/custom-elements-manifest. */
export function manifest() {
  const made = read(SOURCE);
  for (const { declarations, exports, path } of made.modules)
    for (const known of declarations) {
      if (known.tagName === undefined) continue;
      // What stands for it where there is no page is no news to an editor.
      known.superclass = { name: "HTMLElement" };
      exports.push({
        kind: "custom-element-definition",
        name: known.tagName,
        declaration: { name: known.name, module: path },
      });
    }
  return made;
}

/** The element's own part of it. */
export function declared() {
  const all = manifest().modules.flatMap(({ declarations }) => declarations);
  const element = all.find(({ name }) => name === "HappensBefore");
  if (element === undefined) throw new Error(`${SOURCE} declares no HappensBefore`);
  return element;
}

/** @param {string} text */
const cell = (text) => text.replaceAll("|", "\\|").replaceAll("\n", " ");

/** @param {string[]} head @param {string[][]} rows */
const table = (head, rows) =>
  [head, head.map(() => "---"), ...rows]
    .map((row) => `| ${row.map(cell).join(" | ")} |\n`)
    .join("");

/** A method as it is called. @param {Part} part */
const call = ({ name, parameters = [] }) => `${name}(${parameters.map((p) => p.name).join(", ")})`;

/** @param {Part} part */
const called = (part) => (part.kind === "method" ? call(part) : part.name);

/** @param {string} title @param {string} text */
const section = (title, text) => `### ${title}\n\n${text}\n`;

/** The reference as Markdown. */
export function reference() {
  const { attributes, members, events, cssParts, cssProperties } = declared();
  const open = members.filter(({ static: isStatic }) => !isStatic);
  return [
    section(
      "Attributes",
      table(
        ["Attribute", "Meaning", "Default"],
        attributes.map((a) => [`\`${a.name}\``, a.description ?? "", a.default ?? ""]),
      ),
    ),
    section(
      "Properties and methods",
      table(
        ["Member", "Meaning"],
        open.map((m) => [`\`${called(m)}\``, m.description ?? ""]),
      ),
    ),
    section(
      "Events",
      table(
        ["Event", "Meaning"],
        events.map((e) => [`\`${e.name}\``, e.description ?? ""]),
      ),
    ),
    section(
      "Styling",
      table(
        ["Part or property", "Meaning"],
        [
          ...cssParts.map((p) => [`\`::part(${p.name})\``, p.description ?? ""]),
          ...cssProperties.map((p) => [`\`${p.name}\``, p.description ?? ""]),
        ],
      ),
    ),
  ].join("");
}

/** What a `Run` can be asked and told. */
function runTable() {
  const all = read(RUN).modules.flatMap(({ declarations }) => declarations);
  const { members = [] } = all.find(({ name }) => name === "Run") ?? {};
  return table(
    ["Member", "Meaning"],
    members.map((m) => [`\`${m.static ? "Run." : ""}${called(m)}\``, m.description ?? ""]),
  );
}

/** The README with the tables of now. */
export function readme() {
  return readFileSync(README, "utf8")
    .replace(TABLES, () => `\n${reference()}\n`)
    .replace(RUN_TABLE, () => `\n${runTable()}\n`);
}

if (import.meta.main) writeFileSync(README, readme());

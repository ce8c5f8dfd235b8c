// VitePress needs a site's base path at build time, but this site must work under any path. So it
// is built with a placeholder, which each file then replaces with a path relative to itself.
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { extname, join, relative as pathBetween, sep } from "node:path";
import { parseAst } from "rollup/parseAst";

/** The placeholder for the base path. */
export const BASE = "/path-of-the-docs/";
/** The variable that holds the real base path in each script. */
const NAME = "pathOfTheDocs";

/** `../` for each folder between a file and the site's root; `./` for none.
 * @param {string} file */
const upwards = (file) => "../".repeat(file.split(sep).length - 1) || "./";

/** The string literals in a script that contain the placeholder, from last to first.
 * @param {string} code */
function mentions(code) {
  /** @type {{ start: number, end: number, template: boolean }[]} */
  const found = [];
  /** @param {any} node A syntax tree node, or one of its property values. */
  const visit = (node) => {
    if (typeof node !== "object" || node === null) return;
    const { type, start, end } = node;
    const template = type === "TemplateElement";
    if ((template || type === "Literal") && code.slice(start, end).includes(BASE))
      found.push({ start, end, template });
    else Object.values(node).forEach(visit);
  };
  visit(parseAst(code));
  return found.toSorted((a, b) => b.start - a.start);
}

/** Makes a script find the base path from its URL. @param {string} code @param {string} up */
function script(code, up) {
  let out = code;
  for (const { start, end, template } of mentions(code)) {
    const text = code.slice(start, end);
    const quote = text[0];
    const parts = text.split(BASE);
    const said = template
      ? parts.join(`\${${NAME}}`)
      : `(${parts.join(`${quote}+${NAME}+${quote}`)})`;
    out = out.slice(0, start) + said + out.slice(end);
  }
  return `const ${NAME}=new URL("${up}",import.meta.url).pathname;${out}`;
}

/** Makes the site in this folder independent of its path. @param {string} folder */
export function relative(folder) {
  // A 404 page can be served at any depth, so relative paths cannot work in it.
  rmSync(join(folder, "404.html"), { force: true });
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const file = join(entry.parentPath, entry.name);
    if (!entry.isFile() || ![".html", ".css", ".js", ".json"].includes(extname(file))) continue;
    const text = readFileSync(file, "utf8");
    if (!text.includes(BASE)) continue;
    const up = upwards(pathBetween(folder, file));
    writeFileSync(file, extname(file) === ".js" ? script(text, up) : text.replaceAll(BASE, up));
  }
}

// The page's texts: resolves `import * as texts from "#texts"` to the language that the page speaks,
// and fills in `{{name}}` in its HTML.
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { runnerImport } from "vite";

const TEXTS = join(import.meta.dirname, "../../web/texts");
const LIVE = "\0texts";
/** The texts need nothing of the page's build. @type {import("vite").InlineConfig} */
const OWN = { configFile: false, logLevel: "error" };

/** Languages beside English, "de": each a file of two letters.
 * @param {string} directory */
function others(directory) {
  const languages = readdirSync(directory).filter((name) => /^[a-z]{2}\.ts$/.test(name));
  return languages.map((name) => basename(name, ".ts")).filter((name) => name !== "en");
}

/** A page with its texts in it. @param {string} html @param {Record<string, unknown>} english */
function filled(html, english) {
  return html.replaceAll(/\{\{(\w+)\}\}/g, (_, name) => {
    const text = english[name];
    if (typeof text !== "string") throw new Error(`web/texts has no text "${name}"`);
    return text.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
  });
}

/**
 * While English is the only language its texts are constants. With another one they are bindings
 * that change when the page learns what it speaks.
 * @param {{ directory?: string }} [options]
 * @returns {import("vite").Plugin}
 */
export function texts({ directory = TEXTS } = {}) {
  const english = `${directory}/en.ts`;
  /** @type {Promise<{ module: Record<string, unknown> }> | undefined} */
  let loaded;
  const load = async () => {
    loaded ??= runnerImport(english, OWN);
    return (await loaded).module;
  };
  return {
    name: "texts",
    enforce: "pre",
    resolveId(source) {
      if (source !== "#texts") return undefined;
      return others(directory).length > 0 ? LIVE : english;
    },
    async load(id) {
      if (id !== LIVE) return undefined;
      const names = Object.keys(await load());
      return [
        `import * as english from ${JSON.stringify(english)};`,
        `import { whenSpoken } from ${JSON.stringify(`${directory}/speech.ts`)};`,
        ...names.map((name) => `export let ${name} = english.${name};`),
        `whenSpoken((spoken) => { ({ ${names.join(", ")} } = spoken); });`,
      ].join("\n");
    },
    /** `{{name}}` in a page's HTML. */
    async transformIndexHtml(html) {
      if (!html.includes("{{")) return html;
      /** @type {{ module: Record<string, unknown> }} */
      const site = await runnerImport(`${directory}/site.ts`, OWN);
      return filled(html, { ...(await load()), ...site.module });
    },
  };
}

// Adapts links for the site. Links that leave docs/ point to the playground or to files on the code
// host. Inline code that names a protocol links to its page, and code that names a built-in
// scenario links to its run.
import { readdirSync, readFileSync } from "node:fs";
import { addresses } from "../../scripts/lib/addresses.mjs";
import { CATALOGUE } from "../../scripts/lib/engine.mjs";
import { allProtocols } from "../../scripts/lib/protocols.mjs";
import { BASE } from "./relative.mjs";
import { protocolIn } from "../../web/shared/scenario-source.js";

const { repository } = addresses();
const RUNS = new Set(CATALOGUE.map(({ name }) => name));
const PROTOCOLS = new Set(allProtocols().map(({ name }) => name));

/** The page that includes a README, if a link leads to one. @param {string} href */
function referencePage(href) {
  const ofPackage = /^(?:\.\.\/)+package\/README\.md/;
  if (ofPackage.test(href)) return href.replace(ofPackage, "/reference/javascript-package.md");
  const [, folder, anchor = ""] =
    /^(?:\.\.\/)+(core\/crates\/protocols\/src\/\w+)\/README\.md(#.*)?$/.exec(href) ?? [];
  if (folder === undefined) return undefined;
  // The folder's name may differ from the protocol's, which every scenario states.
  const scenarios = new URL(`../../${folder}/scenarios/`, import.meta.url);
  const text = readFileSync(new URL(readdirSync(scenarios)[0] ?? "", scenarios), "utf8");
  return `/protocols/${protocolIn(text)}.md${anchor}`;
}

/** The Rust documentation of a module, if a link leads to its source. @param {string} href */
function rustPage(href) {
  const source = /^(?:\.\.\/)+core\/crates\/primitives\/src\/(\w+)(?:\/mod)?\.rs$/;
  const name = source.exec(href)?.[1];
  return name && `${BASE}api/rust/happens_before/${name}/index.html`;
}

/** A link to a numbered heading, whose anchor gets an underscore in VitePress but not on the code host. */
const NUMBERED_HEADING = /^(?:[\w./-]+\.md)?#(?=\d)/;

/** Link attributes for inline code, if any. @param {string} code @param {string} before */
function leads(code, before) {
  const protocol = /^(?:protocol|happens-before reference) ([a-z-]+)$/.exec(code)?.[1] ?? "";
  if (protocol === "maelstrom") return `href="${BASE}reference/bring-your-own-node.html"`;
  if (protocol === "raft-lab") return `href="${BASE}reference/raft-lab.html"`;
  if (PROTOCOLS.has(protocol)) return `href="${BASE}protocols/${protocol}.html"`;
  // A one-word name may mean something else, so it is linked only after the word "scenario".
  const named = code.includes("-") || /scenarios? $/i.test(before);
  if (RUNS.has(code) && named) return `href="${BASE}../#${code}" target="_self" title="Play it"`;
  return undefined;
}

/** @param {import("markdown-it").default} markdown */
export function links(markdown) {
  markdown.core.ruler.push("links out of docs", (state) => {
    const { relativePath = "" } = state.env;
    const depth = relativePath.split("/").length;
    for (const block of state.tokens.filter(({ type }) => type === "inline")) {
      let inside = 0;
      block.children = (block.children ?? []).flatMap((token, place, all) => {
        inside += token.nesting * Number(token.type.startsWith("link"));
        const href = token.type === "link_open" ? (token.attrGet("href") ?? "") : "";
        const up = /^(?:\.\.\/)+/.exec(href)?.[0] ?? "";
        const [page, api] = [referencePage(href), rustPage(href)];
        if (page !== undefined) token.attrSet("href", page);
        else if (api !== undefined) {
          token.attrSet("href", api);
          token.attrSet("target", "_self");
        } else if (up.length / 3 === depth) {
          const rest = href.slice(up.length);
          token.attrSet("href", rest ? `${repository}/blob/main/${rest}` : `${BASE}../`);
          // With no repository to link to, the reader is told where the file is.
          if (rest && !repository) token.attrs = [["title", `In the repository: ${rest}`]];
          if (!rest) token.attrSet("target", "_self");
        } else if (NUMBERED_HEADING.test(href)) token.attrSet("href", href.replace("#", "#_"));
        const found = token.type === "code_inline" && inside === 0;
        const lead = found ? leads(token.content, all[place - 1]?.content ?? "") : undefined;
        if (lead === undefined) return [token];
        const [open, close] = [
          new state.Token("html_inline", "", 0),
          new state.Token("html_inline", "", 0),
        ];
        open.content = `<a ${lead}>`;
        close.content = "</a>";
        return [open, token, close];
      });
    }
  });
}

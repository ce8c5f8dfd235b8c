// A lesson's picture for link previews. Their readers take no SVG, so it is a PNG.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { initWasm, Resvg } from "@resvg/resvg-wasm";
import subsetFont from "subset-font";
import { markdown } from "./source.js";

export const PREVIEW = { width: 1200, height: 630 };
const FONT = new URL("../../../web/generated/fonts/sans.woff2", import.meta.url);
const CHARACTERS = String.fromCodePoint(...Array.from({ length: 0x2720 }, (_, k) => k + 32));
const TITLE = { letters: 17, sizePx: 46, linePx: 56 };

type Variables = Record<string, string>;

const variablesIn = (declarations: string): Variables =>
  Object.fromEntries([...declarations.matchAll(/(--[\w-]+):([^;}]+)/g)].map(([, k, v]) => [k, v]));

const resolved = (text: string, variables: Variables): string =>
  text.replaceAll(/var\((--[\w-]+)[^)]*\)/g, (_, name: string) =>
    resolved(variables[name] ?? "none", variables),
  );

/** The rasteriser knows no CSS variables. A class such as `hb-e2` sets those of everything inside it, so
 * each element gets a class for the nearest such scope, and each rule a copy for each scope. */
function withoutVariables(svg: string): string {
  const [element = "", style = ""] = /<style>([^]*)<\/style>/.exec(svg) ?? [];
  const flat = style.replaceAll(/@media[^{]*\{(?:[^{}]*\{[^}]*\})*\}/g, "");
  const rules = [...flat.matchAll(/([^{}]+)\{([^}]*)\}/g)].map(([, selector = "", body = ""]) => ({
    selector: selector.trim(),
    body,
  }));
  const root = variablesIn(rules[0]?.body ?? "");
  const scopes = new Map<string, Variables>([["root", root]]);
  for (const { selector, body } of rules)
    if (body.startsWith("--") && /^\.[\w-]+$/.test(selector))
      scopes.set(selector.slice(1), { ...root, ...variablesIn(body) });
  const copies = rules
    .filter(({ selector, body }) => !body.startsWith("--") && !/[:[]/.test(selector))
    .flatMap(({ selector, body }) =>
      [...scopes].map(([scope, variables]) => {
        const scoped = selector.replaceAll(/,|$/g, `.in-${scope}$&`);
        const declarations = body.replaceAll(/font-family:[^;]*;?/g, "");
        return `${scoped}{${resolved(declarations, variables)}}`;
      }),
    );
  const open = ["root"];
  const scoped = (tag: string): string => {
    if (tag.startsWith("</")) {
      open.pop();
      return tag;
    }
    const [attribute = "", classes = ""] = / class="([^"]*)"/.exec(tag) ?? [];
    const scope = classes.split(" ").findLast((name) => scopes.has(name)) ?? open.at(-1) ?? "root";
    if (!tag.endsWith("/>")) open.push(scope);
    return tag.replace(attribute, "").replace(/^<\w+/, `$& class="${classes} in-${scope}"`);
  };
  const drawing = svg.replace(element, "").replaceAll(/<[^>]*>/g, scoped);
  return drawing.replace(">", () => `><style>${copies.join("")}</style>`);
}

let fonts: Promise<Uint8Array[]> | undefined;

/** The rasteriser takes no variable font either, so it gets two fixed weights. */
async function loadFonts(): Promise<Uint8Array[]> {
  const module = createRequire(import.meta.url).resolve("@resvg/resvg-wasm/index_bg.wasm");
  await initWasm(readFileSync(module));
  const font = readFileSync(FONT);
  return Promise.all(
    [400, 660].map((wght) =>
      subsetFont(font, CHARACTERS, { targetFormat: "sfnt", variationAxes: { wght } }),
    ),
  );
}

/** The lesson's title beside its still. */
export async function previewPng(title: string, brand: string, still: string): Promise<Uint8Array> {
  const fontBuffers = await (fonts ??= loadFonts());
  const { escapeHtml } = markdown.utils;
  const lines = title.match(new RegExp(`\\S(?:.{0,${TITLE.letters}}|\\S*)(?=\\s|$)`, "g")) ?? [];
  const top = (PREVIEW.height - (lines.length - 1) * TITLE.linePx) / 2;
  const words = lines.map(
    (line, k) => `<text x="48" y="${top + k * TITLE.linePx}">${escapeHtml(line)}</text>`,
  );
  const figure = withoutVariables(still).replace(/<svg[^>]*>/, (tag) =>
    tag
      .replaceAll(/ (?:width|height|style)="[^"]*"/g, "")
      .replace("<svg", '<svg x="540" y="30" width="630" height="570"'),
  );
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${PREVIEW.width}" height="${PREVIEW.height}">
    <rect width="1200" height="630" fill="#fff"/><rect width="510" height="630" fill="#faf8f4"/>
    <g font-size="${TITLE.sizePx}" font-weight="660" fill="#17181d">${words.join("")}</g>
    <text x="48" y="570" font-size="26" fill="#4d4b53">${escapeHtml(brand)}</text>${figure}</svg>`;
  const renderer = new Resvg(svg, { font: { fontBuffers } });
  const image = renderer.render();
  try {
    return image.asPng();
  } finally {
    image.free();
    renderer.free();
  }
}

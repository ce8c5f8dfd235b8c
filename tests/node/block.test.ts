// Fenced blocks of documentation, as the plug-ins hand them to the engine.
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import MarkdownIt from "markdown-it";
import { remark } from "remark";
import { expect, test } from "vitest";
import { loadEngine } from "../../scripts/lib/engine.mjs";
import { readFence } from "../../web/package/fence.js";
import { elementsOf } from "../../web/package/hast.js";
import { happensBefore } from "../../web/package/markdown-it.js";
import { remarkHappensBefore } from "../../web/package/remark.js";
import { guarded } from "../../web/engine/guard.js";
import { FENCES } from "./fences.js";

test("an invalid option is reported with the valid alternatives", async () => {
  const Engine = await loadEngine();
  const block = (options: string) => () =>
    guarded(() => Engine.block("protocol raft\n", options, ""));
  expect(block("at=9")).toThrow("at takes a time like 900ms or 1.5s");
  expect(block("veiw=stage")).toThrow("choose from at, seed, view");
  expect(block("at=900ms")()).toContain("<happens-before");
});

const RAFT = "protocol raft\nend 1ms\n";
const fenced = (info: string): string => `~~~${info}\n${RAFT}~~~\n`;

const PLUGINS: Record<string, (page: string) => string> = {
  "markdown-it": (page) => new MarkdownIt().use(happensBefore).render(page),
  remark: (page) => String(remark().use(remarkHappensBefore).processSync(page)),
};

for (const [name, render] of Object.entries(PLUGINS))
  test(`${name} reads every fence of the shared table as the command does`, () => {
    for (const { info, outcome, detail } of FENCES) {
      const page = () => render(fenced(info));
      if (outcome === "refused") expect(page, info).toThrow(detail);
      else expect(page().includes("<happens-before "), info).toBe(outcome === "plays");
      if (outcome === "plays") expect(readFence(info), info).toEqual({ options: detail });
    }
  });

test("a block waits for Play, unless its options say otherwise", () => {
  for (const render of Object.values(PLUGINS)) {
    expect(render(fenced("happens-before"))).toContain('<happens-before load="play">');
    expect(render(fenced("happens-before load=visible"))).toContain(
      '<happens-before load="visible">',
    );
  }
});

test("options survive a plug-in that takes a final {...} for HTML attributes", () => {
  const markdown = new MarkdownIt();
  markdown.core.ruler.push("attributes", ({ tokens }) => {
    for (const token of tokens) {
      token.info = token.info.replace(/\{.*\}$/, "");
      token.attrSet("at", "1ms");
    }
  });
  markdown.use(happensBefore);
  for (const info of ["happens-before {at=1ms}", "{.happens-before at=1ms}"])
    expect(markdown.render(fenced(info)), info).toContain('<happens-before at="1ms"');
});

const MISSPELT = "protocol raft\nat 1s crsh n1\n";

const transform = (meta: string, path?: string) => () => {
  const position = { start: { line: 10 } };
  const code = { type: "code", lang: "happens-before", meta, value: MISSPELT, position };
  remarkHappensBefore()({ type: "root", children: [code] }, { path });
};

test("remark's errors give the file and its line", () => {
  expect(transform("", "docs/a.md")).toThrow("docs/a.md:12:7: ");
  expect(transform("at=9", "docs/a.md")).toThrow("docs/a.md:10: ");
  expect(transform("")).toThrow("Line 12, column 7: ");
});

test("markdown-it's errors count the front matter that the tool removed", () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "happens-before-"));
  const path = join(folder.path, "a.md");
  writeFileSync(path, `---\ntitle: A\n---\nText\n~~~happens-before\n${MISSPELT}~~~\n`);
  const rules: { fence?: (...given: unknown[]) => string } = {};
  happensBefore({ renderer: { rules } });
  const tokens = [{ info: "happens-before", content: MISSPELT, map: [1, 5] }];
  expect(() => rules.fence?.(tokens, 0, {}, { path })).toThrow(`${path}:7:7: `);
  expect(() => rules.fence?.(tokens, 0, {}, {})).toThrow("Line 4, column 7: ");
});

test("a block becomes elements, and its text stays text", () => {
  const html =
    '<happens-before at="1s" loop><img alt="&quot;"><pre>&lt;b&gt;&#10;&amp;lt;</pre></happens-before>';
  expect(elementsOf(html)).toMatchObject([
    {
      tagName: "happens-before",
      properties: { at: "1s", loop: true },
      children: [
        { tagName: "img", properties: { alt: '"' }, children: [] },
        { tagName: "pre", children: [{ type: "text", value: "<b>\n&lt;" }] },
      ],
    },
  ]);
});

const pageAt3s = (text: string) =>
  PLUGINS["markdown-it"]?.(`~~~happens-before at=3s\n${text}~~~\n`);

test("the picture of a program shows its real run, and a module's block has none", () => {
  const echo = readFileSync("web/player/features/code/starters/echo.hb", "utf8");
  expect(/alt="([^"]*)/.exec(pageAt3s(echo) ?? "")?.[1]).toMatch(/\b[1-9]\d* ok\b/);
  const module = pageAt3s('protocol maelstrom\nmodule "node.wasm"\nend 1s\n');
  expect(module).toMatch(/<happens-before[^>]*><pre>protocol maelstrom/);
});

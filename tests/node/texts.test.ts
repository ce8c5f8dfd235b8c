// All of the page's texts are in web/texts/, every one is used, every language has all of them, and
// a page switches language as a whole.

import {
  cpSync,
  globSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build, parseSync, Visitor } from "vite";
import { expect, test } from "vitest";
import { texts } from "../../scripts/build/texts.mjs";

const WEB = join(import.meta.dirname, "../../web");
const TEXTS = `${WEB}/texts`;
/** Attributes that are read out or shown. */
const SAID =
  /\b(?:aria-label|aria-description|aria-roledescription|title|placeholder|alt)="([^"]*)"/g;
/** A placeholder for an expression in a template. */
const HOLE = "\u0001";

/** The page's own modules, with their code. */
const modules = globSync("**/*.ts", {
  cwd: WEB,
  exclude: ["generated/**", "texts/**", "**/*.test.ts"],
}).map((name) => ({ name, code: readFileSync(join(WEB, name), "utf8") }));

type Language = Readonly<Record<string, unknown>>;

function shape(text: unknown): string {
  return typeof text === "function" ? `a text with ${text.length} arguments` : typeof text;
}

/** The texts that another language lacks, adds, or gives different arguments than English. */
function differences(english: Language, other: Language): string[] {
  const names = [...new Set([...Object.keys(english), ...Object.keys(other)])].toSorted();
  return names
    .filter((name) => shape(english[name]) !== shape(other[name]))
    .map((name) => `${name}: ${shape(other[name])}, in English ${shape(english[name])}`);
}

/** The literal text in an HTML template. Code, such as the scenario language, is ignored. */
function wordsIn(template: string): string[] {
  const shown = template
    .replaceAll(/<!--.*?-->|<(code|kbd)>.*?<\/\1>/gs, "")
    .replaceAll(/<(?:"[^"]*"|[^">])*>/g, "\n")
    .split("\n");
  const said = [...template.matchAll(SAID)].map((match) => match[1] ?? "");
  return [...shown, ...said]
    .map((words) => words.trim())
    .filter((words) => /[a-z]{2}/i.test(words));
}

/** Every user-visible string in a module that does not come from the message file. */
function literals(name: string, code: string): string[] {
  const found: string[] = [];
  let unseen = 0;
  const hide = (hidden: boolean, by: number): void => {
    if (hidden) unseen += by;
  };
  const visitor = new Visitor({
    TaggedTemplateExpression({ tag, quasi }) {
      if (tag.type !== "Identifier" || (tag.name !== "html" && tag.name !== "svg")) return;
      found.push(...wordsIn(quasi.quasis.map(({ value }) => value.raw).join(HOLE)));
    },
    // The messages of errors that the page itself constructs are meant for developers.
    NewExpression: ({ callee }) => hide(callee.type === "Identifier" && callee.name === "Error", 1),
    "NewExpression:exit": ({ callee }) =>
      hide(callee.type === "Identifier" && callee.name === "Error", -1),
    CallExpression: ({ callee }) => hide(callee.type === "Super", 1),
    "CallExpression:exit": ({ callee }) => hide(callee.type === "Super", -1),
    Literal({ value }) {
      if (unseen === 0 && typeof value === "string" && /^[A-Z][a-z]+ .*[a-z]/.test(value))
        found.push(value);
    },
    TemplateLiteral({ quasis }) {
      const text = quasis.map(({ value }) => value.raw).join(HOLE);
      if (unseen === 0 && /^[A-Z][a-z]+ .*[a-z]/.test(text)) found.push(text);
    },
  });
  visitor.visit(parseSync(name, code).program);
  return found.map((text) => `${name}: ${text.replaceAll(HOLE, "${…}")}`);
}

/** The texts that a module reads at load time, before the page's language is known. */
function readTooEarly(name: string, code: string): string[] {
  const found: string[] = [];
  let later = 0;
  const enter = () => (later += 1);
  const leave = () => (later -= 1);
  const visitor = new Visitor({
    FunctionDeclaration: enter,
    "FunctionDeclaration:exit": leave,
    FunctionExpression: enter,
    "FunctionExpression:exit": leave,
    ArrowFunctionExpression: enter,
    "ArrowFunctionExpression:exit": leave,
    PropertyDefinition: enter,
    "PropertyDefinition:exit": leave,
    MemberExpression({ object, property }) {
      if (later === 0 && object.type === "Identifier" && object.name === "texts")
        found.push(`${name}: ${property.type === "Identifier" ? property.name : "?"}`);
    },
  });
  visitor.visit(parseSync(name, code).program);
  return found;
}

test("no user-visible text is outside the message file", () => {
  expect(literals("a.ts", 'html`<p title="Now">Then ${1}</p><code>nodes 5</code>`')).toEqual([
    "a.ts: Then ${…}",
    "a.ts: Now",
  ]);
  expect(literals("a.ts", 'say("It is over."); throw new Error("No canvas here")')).toEqual([
    "a.ts: It is over.",
  ]);
  expect(modules.flatMap(({ name, code }) => literals(name, code))).toEqual([]);
});

test("texts are read when they are shown", () => {
  expect(readTooEarly("a.ts", "const A = texts.play; const b = () => texts.pause;")).toEqual([
    "a.ts: play",
  ]);
  expect(modules.flatMap(({ name, code }) => readTooEarly(name, code))).toEqual([]);
});

test("every text in the message file is used", async () => {
  const english: Language = {
    ...(await import("../../web/texts/en.js")),
    ...(await import("../../web/texts/site.js")),
    ...(await import("../../web/texts/pages.js")),
  };
  const pages = ["index.html", "embed.html"].map((page) => readFileSync(`${WEB}/${page}`, "utf8"));
  const read = new Set([
    ...modules.flatMap(({ code }) =>
      [...code.matchAll(/\b(?:texts|siteTexts)\.(\w+)/g)].map((match) => match[1]),
    ),
    ...[...pages.join("").matchAll(/\{\{(\w+)\}\}/g)].map((match) => match[1]),
  ]);
  expect(Object.keys(english).filter((name) => !read.has(name))).toEqual([]);
});

test("every language has all of the English texts", async () => {
  const english = { play: "Play", pageOf: (page: number, all: number) => `${page} of ${all}` };
  expect(differences(english, { play: "Los", pageOf: (page: number) => `${page}` })).toEqual([
    "pageOf: a text with 1 arguments, in English a text with 2 arguments",
  ]);
  expect(differences(english, { pageOf: english.pageOf })).toEqual([
    "play: undefined, in English string",
  ]);
  const files = readdirSync(TEXTS).filter((name) => /^[a-z]{2}\.ts$/.test(name));
  expect(files).toContain("en.ts");
  const all: Language = await import("../../web/texts/en.js");
  for (const file of files) {
    const other: Language = await import(`${TEXTS}/${file}`);
    expect(differences(all, other), file).toEqual([]);
  }
});

test("with a second language, the page uses that of the closest lang attribute", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "texts-"));
  cpSync(`${TEXTS}/speech.ts`, `${directory.path}/speech.ts`);
  writeFileSync(
    `${directory.path}/en.ts`,
    'export const play = "Play";\nexport const stop = "Stop";',
  );
  writeFileSync(
    `${directory.path}/de.ts`,
    'export const play = "Los";\nexport const stop = "Halt";',
  );
  const page = `import * as texts from "#texts";
    export { speakAs } from "./speech.ts";
    export const says = () => texts.play;`;
  writeFileSync(`${directory.path}/page.ts`, page);
  const built = await build({
    configFile: false,
    root: directory.path,
    logLevel: "error",
    plugins: [texts({ directory: directory.path })],
    build: {
      write: false,
      minify: false,
      rolldownOptions: {
        input: `${directory.path}/page.ts`,
        preserveEntrySignatures: "strict",
        output: { codeSplitting: false },
      },
    },
  });
  const output = [built].flat().flatMap((result) => ("output" in result ? result.output : []));
  const [chunk] = output.filter((part) => part.type === "chunk");
  const code = chunk?.code ?? "";
  const module: { says: () => string; speakAs: (element: unknown) => Promise<boolean> } =
    await import(`data:text/javascript,${encodeURIComponent(code)}`);
  expect(module.says()).toBe("Play");
  const within = { getAttribute: () => "de-AT" };
  expect(await module.speakAs({ closest: () => within })).toBe(true);
  expect(module.says()).toBe("Los");
});

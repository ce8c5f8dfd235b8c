// Our reader of sequence diagrams against Mermaid's own parser. `HAPPENS_BEFORE_DIAGRAMS` can name a folder
// with further `.mmd` files.
import { globSync, readFileSync } from "node:fs";
import { parseSequence } from "@mermaid-js/diagram-sequence/language";
import MarkdownIt from "markdown-it";
import { remark } from "remark";
import { expect, test } from "vitest";
import { loadEngine } from "../../scripts/lib/engine.mjs";
import { guarded } from "../../web/engine/guard.js";
import { happensBefore } from "../../web/package/markdown-it.js";
import { remarkHappensBefore } from "../../web/package/remark.js";
import { isDiagram } from "../../web/shared/diagram-source.js";
import { dice, FIRST_SEED } from "../random.js";
import { isLong } from "../sample.js";

const Engine = await loadEngine();
type Model = NonNullable<ReturnType<typeof parseSequence>["model"]>;

const ENTITIES: Record<string, string> = { amp: "&", lt: "<", gt: ">", quot: '"', infin: "∞" };
const decoded = (text: string, start: string) =>
  text.replaceAll(new RegExp(`${start}(\\w+);`, "g"), (all, name: string) =>
    /^\d+$/.test(name) ? String.fromCodePoint(Number(name)) : (ENTITIES[name] ?? all),
  );
/** Spaces and line breaks are a matter of layout. */
const squeezed = (text: string) => text.replaceAll(/\s/g, "");
const shown = (text: string) =>
  squeezed(decoded(text.replaceAll(/<\/?br\s*\/?>/gi, ""), "(?:&#?|#)"));

/** For each step that Mermaid's model has, what its sentence must contain, in order. */
function stepsOf({ participants, statements }: Model): string[][] {
  const name = (id: string) => shown(participants.find((it) => it.id === id)?.label ?? "?");
  const place = (id: string) => participants.findIndex((it) => it.id === id);
  const steps: string[][] = [];
  let labels: string[] = [];
  const add = (...words: string[]) => {
    steps.push([...labels, ...words]);
    labels = [];
  };
  const walk = (all: Model["statements"]): void => {
    for (const it of all) {
      if (it.kind === "message") {
        const [from = "", to = ""] = (
          it.arrow.includes("reverse") ? [it.to, it.from] : [it.from, it.to]
        ).map(name);
        const ends = it.arrow.startsWith("bidirectional")
          ? `Between${from}and${to}`
          : `${from}to${to}`;
        add(
          it.from === it.to ? `${from}toitself` : ends,
          it.arrow.includes("cross") ? "cross" : "",
          shown(it.text),
        );
      } else if (it.kind === "note") {
        const ids = [...new Set(it.participants)].toSorted(
          (one, other) => place(one) - place(other),
        );
        add(`Noteon${ids.map(name).join("and")}:${shown(it.text)}`);
      } else if (it.kind === "rect") walk(it.statements);
      else if (it.kind === "fragment")
        for (const section of it.sections) {
          labels.push(shown(section.label).replace(/\.$/, ""));
          walk(section.statements);
          if (labels.length > 0) add("Nothinghappens");
        }
    }
  };
  walk(statements);
  return steps;
}

/** Compares the readers, and returns whether Mermaid accepts the text. */
function agrees(text: string): boolean {
  const { model, diagnostics } = parseSequence(text);
  if (
    model === undefined ||
    model.participants.length === 0 ||
    diagnostics.some((it) => it.severity === "error")
  )
    return false;
  expect(isDiagram(text), text).toBe(true);
  const html = guarded(() => Engine.block(text, "", ""));
  const steps = [...html.matchAll(/<li>(.*?)<\/li>/g)].map(([, it = ""]) =>
    squeezed(decoded(it, "&#?")),
  );
  const expected = stepsOf(model);
  expect(steps.length, text).toBe(expected.length);
  for (const [index, words] of expected.entries())
    expect(steps[index], text).toMatch(new RegExp(words.map((it) => RegExp.escape(it)).join(".*")));
  const head =
    decodeURIComponent(/ src="data:image\/svg\+xml,([^"]*)/.exec(html)?.[1] ?? "").split(
      "data-during",
    )[0] ?? "";
  const names = squeezed(
    decoded([...head.matchAll(/<text[^>]*>([^<]*)/g)].map(([, it]) => it).join(""), "&#?"),
  );
  expect(head.match(/<rect class="hb-box/g)?.length, text).toBe(model.participants.length);
  for (const { label } of [...model.participants, ...model.boxes])
    expect(names, text).toContain(shown(label));
  return true;
}

const ARROWS = String.raw`-> ->> -x -) <<->> -|\ -|/ -\\ -// /|- \|- //- \\-`.split(" ");
const IDS = ["A", "b", "Web app", "api-gw", "db_1", "State", "pause", "link", "服务", "c.d"];
const TEXTS = [
  "hello",
  "a: b",
  "x<br/>y",
  "1 #59; 2",
  "#infin;",
  "wrap: long",
  "50% (or so)",
  "a -> b",
  "end",
  "f(x) = {y}",
  "🔒 é",
  "",
  "x # why",
  "$$x^2$$",
];
const BLOCKS = [
  ["loop"],
  ["opt"],
  ["break"],
  ["alt", "else"],
  ["par", "and"],
  ["par_over", "and"],
  ["critical", "option"],
];

function generated(seed: number): string {
  const draw = dice(seed);
  const pick = <T>(all: readonly T[]): T => all[draw(all.length)] ?? pick(all);
  const cased = (word: string) => pick([word, word, word.toUpperCase()]);
  const gap = () => pick(["", "", " "]);
  const message = () => {
    const arrow = draw(2) === 0 ? pick(ARROWS) : pick(ARROWS).replace("-", "--");
    const [before = "", after = ""] = pick([
      ["", ""],
      ["", ""],
      ["", "+"],
      ["()", ""],
      ["", "()"],
    ]);
    const from = pick(IDS);
    // Mermaid takes "()" for a part of a name that has a hyphen, and draws a second participant.
    const central = from.includes("-") ? "" : before;
    return `${from}${central}${gap()}${arrow}${after}${gap()}${pick(IDS)}${gap()}:${gap()}${pick(TEXTS)}`;
  };
  const declaration = (id: string) =>
    `${cased(pick(["participant", "actor"]))} ${id}${pick(["", " as Long name", '@{ "type": "queue" }', "@{ type: database, alias: 'Store' }", '@{ "type": "entity" } as Thing<br>two'])}`;
  const statements = (depth: number): string[] =>
    Array.from({ length: draw(5) }, (): string[] => {
      const [open = "", divide] = pick(BLOCKS);
      const kinds = [
        () => [message()],
        () => [message()],
        () => [
          `${cased("note")} ${pick([`over ${pick(IDS)},${gap()}${pick(IDS)}`, `left of ${pick(IDS)}`, `right of ${pick(IDS)}`])}:${pick(TEXTS)}`,
        ],
        () => [
          pick([
            "%% a comment",
            "# another",
            "autonumber",
            "autonumber 5 2.5",
            "autonumber off",
            "title A title",
            "accTitle: T",
            "accDescr {\nLong\n}",
            "link A: Home @ a.html",
          ]),
        ],
        () => ["A->>b: x", "activate b", "b-->>-A: y"],
        () =>
          [`create participant N${draw(1e6)}`].flatMap((line) => [
            line,
            `A->>${line.slice(19)}: new`,
            `destroy ${line.slice(19)}`,
            `A-x${line.slice(19)}: gone`,
          ]),
        () => ["rect rgb(200, 220, 255)", ...statements(depth + 1), cased("end")],
        () => [
          `${cased(open)} ${pick(TEXTS)}`,
          ...statements(depth + 1),
          ...(divide ? [`${divide} ${pick(TEXTS)}`, ...statements(depth + 1)] : []),
          "end",
        ],
      ];
      return pick(depth < 3 ? kinds : kinds.slice(0, 6))();
    }).flat();
  const lines = [
    pick(["", "---\ntitle: Front\n---\n", "%%{init: {\n'theme': 'dark'}}%%\n", "%% first\n"]) +
      "sequenceDiagram",
    ...pick([
      [],
      [
        `box ${pick(["Aqua Back end", "rgb(1, 2, 3) Edge", "Our side", "transparent Red"])}`,
        declaration("A"),
        declaration("b"),
        "end",
      ],
    ]),
    declaration("db_1"),
    ...statements(0),
    message(),
  ];
  return lines
    .map(
      (line) =>
        line + (/[#%]|^acc|\n/.test(line) ? "\n" : pick(["\n", "\n", "\n\t", "\r\n", ";\n"])),
    )
    .join("");
}

test(`generated diagrams are read as Mermaid reads them, from seed ${FIRST_SEED}`, () => {
  const count = isLong ? 5000 : 120;
  const accepted = Array.from({ length: count }, (_, index) =>
    agrees(generated(FIRST_SEED + index)),
  );
  expect(accepted.filter(Boolean).length).toBeGreaterThan(count * 0.8);
}, 300_000);

const folder = process.env["HAPPENS_BEFORE_DIAGRAMS"];
test.runIf(folder).each(folder ? globSync(`${folder}/**/*.mmd`) : [""])(
  "%s is read as Mermaid reads it",
  (file) => {
    const text = readFileSync(file, "utf8");
    expect(agrees(text) || parseSequence(text).diagnostics.length > 0).toBe(true);
  },
);

test.each([
  [
    "markdown-it",
    (page: string, mermaid: boolean) =>
      new MarkdownIt().use(happensBefore, { mermaid }).render(page),
  ],
  [
    "remark",
    (page: string, mermaid: boolean) =>
      String(remark().use(remarkHappensBefore, { mermaid }).processSync(page)),
  ],
])(
  "%s takes over a site's sequence diagrams when asked, and leaves its other diagrams",
  (_, convert) => {
    const page = "```mermaid\nsequenceDiagram\nA->>B: x\n```\n\n```mermaid\nflowchart LR\n```\n";
    expect(convert(page, false)).not.toContain("<happens-before");
    expect(convert(page, true).match(/<happens-before|flowchart LR/g)).toEqual([
      "<happens-before",
      "flowchart LR",
    ]);
    expect(() => convert(page.replace(": x", ""), true)).toThrow(/3\D+1\D.*colon/);
  },
);

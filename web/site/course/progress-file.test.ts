import { expect, test } from "vitest";
import { progressText, readProgressFile, resemblesProgressFile } from "./progress-file.js";
import type { ProgressFile } from "./progress-file.js";

const PROGRESS: ProgressFile = {
  version: 2,
  name: "Zoë 李",
  exported: "2026-01-02T03:04:05.678Z",
  predictions: new Map([["paxos", "X"]]),
  tasks: new Map([
    [
      "paxos/One round/Win.",
      { version: 2, patch: ["+loss 1%"], program: "a();\nb();", usedSolution: false },
    ],
    ["paxos/One round/Lose.", { version: 1, patch: [], usedSolution: true }],
    ["__proto__", null],
  ]),
  answers: new Map([["paxos/One round/Win.", "Two"]]),
  watched: new Set(["paxos/One round/Watch."]),
  doneEarlier: new Set(["paxos/One round/Lose."]),
  reached: new Set(["paxos/One round"]),
  reviews: new Map([["paxos", { during: "flp", atMs: 5, wasRight: true }]]),
  places: new Map([["Week 3:paxos", { step: "paxos/One round", isAtEnd: false, atMs: 7 }]]),
  versions: new Map([["code.echo/Echo", [{ text: "a();\n\tb();", savedMs: 9 }]]]),
  designs: new Map([["id", { name: "Shop", text: "protocol system\n", savedMs: 3 }]]),
  goals: new Map([["Mine: Win.", false]]),
};
const TEXT = progressText(PROGRESS);

const read = (content: BlobPart) => readProgressFile(new File([content], "zoe.json"));
const withField = (field: string, value: unknown) =>
  JSON.stringify({ ...JSON.parse(TEXT), [field]: value });
const utf16 = (text: string) => Buffer.from(text, "utf16le");

test.each([
  ["as exported", TEXT],
  ["with a BOM", `\uFEFF${TEXT}`],
  ["with CRLF", TEXT.replaceAll("\n", "\r\n")],
  ["on one line", JSON.stringify(JSON.parse(TEXT))],
  ["with tabs and blank lines", `\n${JSON.stringify(JSON.parse(TEXT), undefined, "\t")}\n\n`],
  ["with another field", withField("comment", "Week 3")],
  ["with a time zone", withField("exported", "2026-01-02T04:04:05.678+01:00")],
  ["with odd spaces in the name", withField("name", " Zoë\n李\0")],
])("a file reads the same %s", async (_, content) => {
  expect(await read(content)).toEqual(PROGRESS);
});

test.each([1, 2])("a proof that names no version has that of its file, %i", async (version) => {
  const tasks = { a: { patch: [], usedSolution: false } };
  const file = await read(JSON.stringify({ ...JSON.parse(TEXT), version, tasks }));
  expect([file.version, file.tasks.get("a")?.version]).toEqual([version, version]);
});

test("the field code has each step's latest program, which is all that an older file has", async () => {
  const { versions: _, ...older } = JSON.parse(TEXT);
  expect(older.code).toEqual({ "echo/Echo": "a();\n\tb();" });
  expect([...(await read(JSON.stringify(older))).versions]).toEqual([
    ["code.echo/Echo", [{ text: "a();\n\tb();", savedMs: 0 }]],
  ]);
});

test("a progress file that cannot be used is still told from other files", async () => {
  const contents = [TEXT.slice(0, 60), utf16(`\uFEFF${TEXT}`), "%PDF", ""];
  const found = await Promise.all(contents.map((it) => resemblesProgressFile(new Blob([it]))));
  expect(found).toEqual([true, true, false, false]);
});

const manyTasks = Object.fromEntries(Array.from({ length: 20_000 }, (_, k) => [k, null]));

test.each([
  ["is empty", " \n"],
  ["not a progress file", "protocol raft\n"],
  ["not a progress file", "null"],
  ["not a progress file", "[".repeat(1_000_000)],
  ["cut off", TEXT.slice(0, 200)],
  ["newer version", withField("version", 3)],
  ["“version”", withField("version", "one")],
  ["“name”", withField("name", "x".repeat(101))],
  ["“tasks” is missing", withField("tasks", [])],
  ["“a/b/c” in its field “tasks”", withField("tasks", { "a/b/c": { patch: 1 } })],
  [
    "“a” in its field “tasks”",
    withField("tasks", { a: { version: 0, patch: [], usedSolution: false } }),
  ],
  ["“course” in its field “versions”", withField("versions", { course: [] })],
  ["“code.a” in its field “versions”", withField("versions", { "code.a": [{ text: "a" }] })],
  ["“id” in its field “designs”", withField("designs", { id: "protocol system" })],
  ["“reached” is missing", withField("reached", [7])],
  ["more than 10000 entries", withField("tasks", manyTasks)],
  ["larger than 10 MB", new Uint8Array(11e6)],
])("an error names the file, and says: %s", async (cause, content) => {
  await expect(read(content)).rejects.toThrow(new RegExp(`^“zoe.json” cannot be used.*${cause}`));
});

test.each([
  ["in Latin-1", Buffer.from(TEXT, "latin1")],
  ["in UTF-16", utf16(`\uFEFF${TEXT}`)],
  ["in big-endian UTF-16", utf16(`\uFEFF${TEXT}`).swap16()],
  ["in UTF-16 whose bytes are also valid UTF-8", utf16(withField("name", "Zoe"))],
  ["that is a picture", new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0xff])],
])("a file %s is refused with the cause and the cure", async (_, content) => {
  await expect(read(content)).rejects.toThrow(/^“zoe.json”.*not UTF-8 text.*save it as UTF-8/);
});

// The guards of the released interface must reject each kind of break and accept compatible changes.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { ROOT } from "../../scripts/lib/stages.mjs";
import { jsonTypes, newRecords } from "../../scripts/released-api/commands.mjs";
import { declarationBreaks } from "../../scripts/released-api/declarations.mjs";
import { elementBreaks } from "../../scripts/released-api/elements.mjs";
import { claimsIn, newAssertions } from "../../scripts/released-api/new-assertions.mjs";
import { packageBreaks, snapshotOf } from "../../scripts/released-api/npm.mjs";
import { changedFiles, writeFiles } from "../../scripts/released-api/releases.mjs";

const scratch = mkdtempSync(join(tmpdir(), "happens-before-api-"));
afterAll(() => rmSync(scratch, { recursive: true }));

function replaced(text: string, before: string | RegExp, after: string): string {
  const changed = text.replace(before, after);
  if (changed === text) throw new Error(`there is no ${String(before)} to replace`);
  return changed;
}

/** Type-checks a crate, and returns the errors. */
function check(name: string, source: string, ...args: string[]): string {
  const options = "- --edition=2024 --crate-type=lib --emit=metadata --cap-lints=allow".split(" ");
  const { stderr, error } = spawnSync(
    "rustc",
    [...options, "--crate-name", name, "--out-dir", scratch, ...args],
    { cwd: ROOT, input: source, encoding: "utf8" },
  );
  if (error) throw error;
  return stderr;
}

describe("the Rust assertions", () => {
  const api = join(ROOT, "tests/compat/api");
  const sample = readFileSync(join(api, "sample/sample.rs"), "utf8");
  const recorded = readFileSync(join(api, "sample/assertions.rs"), "utf8");

  /** What the compiler says about the assertions when the sample has this source. */
  function errors(source: string, assertions = recorded): string {
    expect(check("sample", source)).toBe("");
    const root = `#[path = ${JSON.stringify(join(api, "support.rs"))}] mod support;
      mod assertions { ${assertions} }`;
    return check("assertions", root, "--extern", `sample=${join(scratch, "libsample.rmeta")}`);
  }

  test.each<[string, string | RegExp, string, string]>([
    ["a new variant", "Yes,", "Yes, Maybe,", "E0004"],
    ["a variant's changed field", "No(u8)", "No(u16)", "Same<u8>"],
    ["a new field", "pub term: u64,", "pub term: u64, pub index: u64,", "E0027"],
    ["a new private field", "pub term: u64,", "pub term: u64, index: u64,", "inaccessible"],
    ["a changed field", "pub first: u32", "pub first: Box<u32>", "Same<u32>"],
    ["a lost constructor", "Id(pub u16);", "Id { pub id: u16 }", "E0423"],
    ["a changed parameter", "_from: &str", "_from: u8", "E0308"],
    ["a result that merely coerces", "-> &[T]", "-> &Vec<T>", "E0308"],
    [
      "a result that borrows more",
      "items(&self, _from: &str)",
      "items<'a>(&'a self, _from: &'a str)",
      "lifetime",
    ],
    ["a stricter bound", "K: Clone", "K: Copy", "E0277"],
    ["a lost const", "const fn", "fn", "E0015"],
    ["a changed static", "LIMIT: u16", "LIMIT: u32", "Same<u16>"],
    ["a changed alias", "Index = u32", "Index = u64", "E0308"],
    ["a changed default parameter", "T = u8", "T = u16", "E0308"],
    ["a changed associated type", "Output = i32", "Output = i64", "E0271"],
    ["a removed path", "pub use shapes::Entry", "use shapes::Entry", "E0603"],
    ["a removed macro", "#[macro_export]", "", "E0432"],
    ["a lost Copy", "Clone, Copy", "Clone", "Copy"],
    ["a generic type's lost Clone", "#[derive(Clone)]", "", "Clone"],
    ["a lost Send", "items: Vec<T>", "items: Vec<T>, shared: std::rc::Rc<T>", "Send"],
    [
      "a new required method",
      /(fn reset.*)([^]*Output = i32;)/,
      "$1 fn stop(&self); $2 fn stop(&self) {}",
      "E0046",
    ],
    ["a new supertrait", "Machine: Send", "Machine: Send + Sync", "Sync"],
    ["a stricter associated type", "Output: Clone", "Output: Copy", "Copy"],
    ["a looser associated type", "Output: Clone", "Output", "Clone"],
    ["a removed provided method", "fn reset(&mut self) {}", "", "E0407"],
  ])("reject %s", (_, before, after, message) => {
    expect(errors(replaced(sample, before, after))).toContain(message);
  });

  test("accept additions, and items that are moved or renamed behind their old names", () => {
    const changes: [string | RegExp, string][] = [
      ["Late }", "Late, Lost }"],
      ['1] = ["raft"]', '2] = ["raft", "paxos"]'],
      ["pub first: u32,", "pub first: u32, pub last: u32,"],
      ["fn reset(&mut self) {}", "$& fn stop(&self) {}"],
      [/enum Vote (.*)/, "enum Ballot $1 #[deprecated] pub type Vote = Ballot;"],
      [/struct Entry (.*)/, "struct Record $1 #[deprecated] pub type Entry = Record;"],
      [/pub const fn majority.*/, "mod moved { $& } pub use moved::majority;"],
      [/pub trait Machine([^]*?\n\})/, "pub trait Automaton$1 pub use Automaton as Machine;"],
    ];
    expect(errors(changes.reduce((text, change) => replaced(text, ...change), sample))).toBe("");
  });

  test("of a later release are only the new ones, and these reject a break", () => {
    const changes: [string | RegExp, string][] = [
      ["majority, ", ""],
      [/^fn _sample_LIMIT.*\n/m, ""],
      ["    fn reset(self: &mut Self) { any() }\n", ""],
      // Generated names shift when a release adds items.
      [/_shapes_Log_(\d)/g, "_shapes_Log_1$1"],
    ];
    const earlier = changes.reduce((text, change) => replaced(text, ...change), recorded);
    const added = newAssertions(recorded, claimsIn([earlier]));
    expect(added.match(/^\w+ _\w+/gm)).toEqual([
      "mod _sample",
      "fn _sample_LIMIT",
      "struct _sample_Machine_2",
    ]);
    expect(added).toContain("use sample::{majority};");
    expect(errors(sample, added)).toBe("");
    expect(errors(replaced(sample, "LIMIT: u16", "LIMIT: u32"), added)).toContain("Same<u16>");
    expect(newAssertions(recorded, claimsIn([earlier, added]))).toBe("");
  });
});

/** A package whose only entry point has these declarations. */
function entry(name: string, source: string): Map<string, string> {
  mkdirSync(join(scratch, name), { recursive: true });
  writeFileSync(join(scratch, name, "index.d.ts"), source);
  return new Map([["sample", join(scratch, name, "index.d.ts")]]);
}

describe("the check of the TypeScript declarations", () => {
  const sample = `
    export interface Settings { lab?: string; theme: "light" | "dark" }
    export interface Verdict { readonly name: string; note?: string; times: number[] }
    export type Stop = "reached" | "ended";
    export declare class Run {
      #private;
      static from(text: string): Promise<Run>;
      time: number;
      advance(until?: number): Stop;
      verdicts(): readonly Verdict[];
      watch(listener: (verdict: Verdict) => void): void;
    }
    export default function plugin(settings: Settings): void;
    declare global { interface HTMLElementTagNameMap { "a-run": HTMLElement } }
    export {};`;

  const breaks = (source: string) => declarationBreaks(entry("old", sample), entry("new", source));

  test.each<[string, string, string]>([
    ["export type Stop", "type Stop", "Stop was removed"],
    ["export default", "export", "default was removed"],
    [
      "export declare class Run {",
      "export type { Run }; declare class Run {",
      "Run is no longer a value",
    ],
    ["static from", "static of", "Run.from was removed"],
    ["note?: string;", "", "note was removed"],
    ["until?: number", "", "advance(until) was removed"],
    ["until?: number", "until: number", "advance(until) is now required"],
    ["text: string", "text: string, seed: number", "from(seed) is now required"],
    ["text: string", "text: number", "from(text) no longer has string"],
    ["name: string", "name: any", "name no longer has string"],
    ["name: string", "name?: string", "name is now optional"],
    ["time: number", "readonly time: number", "time is now read-only"],
    ["times: number[]", "times: string[]", "no longer has number"],
    ["Promise<Run>", "Run", "from() no longer has Promise<Run>"],
    ['"ended"', '"ended" | "full"', 'Stop can now also be "full"'],
    [' | "dark"', "", 'theme no longer has "dark"'],
    ["lab?: string", "lab?: string; site: string", "site is now required"],
    ["(verdict: Verdict) => void", "() => void", "(verdict) was removed"],
    ['"a-run"', '"b-run"', "a-run was removed"],
  ])("rejects replacing `%s` by `%s`", (before, after, message) => {
    expect(breaks(replaced(sample, before, after)).join("\n")).toContain(message);
  });

  test("accepts additions, comments and renamed parameters", () => {
    const changes: [string | RegExp, string][] = [
      ["export type Stop", "export const added: 1; /** Why it stopped. */ export type Stop"],
      ["lab?: string", "lab?: string; site?: string"],
      ["note?: string", "note?: string; readonly id: number"],
      ["text: string", "scenario: string | URL, seed?: number"],
      ["time: number;", "time: number; free(): void; advance(until: string): Stop;"],
      [/export interface Verdict (.*)/, "interface Result $1 export type Verdict = Result;"],
    ];
    expect(breaks(changes.reduce((text, change) => replaced(text, ...change), sample))).toEqual([]);
  });

  test("rejects a removed entry point", () => {
    expect(declarationBreaks(entry("old", sample), new Map())).toEqual(["sample was removed"]);
  });
});

describe("the check of the element's manifest", () => {
  const release = join(ROOT, "tests/compat/npm/5bf15d32");
  const manifest = JSON.stringify(JSON.parse(readFileSync(join(release, "elements.json"), "utf8")));
  const breaks = (before: string | RegExp, after: string) =>
    elementBreaks(JSON.parse(manifest), JSON.parse(replaced(manifest, before, after)));

  test.each([
    ['"name":"autoplay"', '"name":"auto"', "attribute autoplay was removed"],
    ['"name":"ready"', '"name":"loaded"', "event ready was removed"],
    ['"name":"caption"', '"name":"title"', "part caption was removed"],
    ['"name":"--hb-ink"', '"name":"--hb-text"', "CSS property --hb-ink was removed"],
    ['\\"none\\" | ', "", 'attribute controls no longer accepts "none"'],
    ['"default":"minimal"', '"default":"full"', "attribute controls no longer defaults to minimal"],
    ['"tagName":"happens-before"', '"tagName":"a-run"', "was removed"],
  ])("rejects replacing %s by %s", (before, after, message) => {
    expect(breaks(before, after)).toEqual([`<happens-before> ${message}`]);
  });

  test("accepts additions and new descriptions", () => {
    expect(breaks('"attributes":[', '$&{"name":"speed"},')).toEqual([]);
    expect(breaks('\\"none\\" | ', '$&\\"few\\" | ')).toEqual([]);
    expect(breaks(/"description":"/g, "$&New. ")).toEqual([]);
  });
});

/** Builds a package whose entry point re-exports a file with these declarations. */
function built(name: string, source: string): string {
  const exports = { ".": { types: "./dist/types/index.d.ts" } };
  const files = new Map([
    ["package.json", JSON.stringify({ exports })],
    ["custom-elements.json", '{"modules":[]}'],
    ["dist/types/index.d.ts", 'export * from "./run.js"; export const version: string;'],
    ["dist/types/run.d.ts", source],
  ]);
  writeFiles(join(scratch, name), files);
  return join(scratch, name);
}

describe("a release's snapshot of the npm package", () => {
  test("has only the changed files, but is compared as a whole", () => {
    const first = built("first", "export const seed: number;");
    const second = built("second", "export const seed: number; export const time: number;");
    const changed = changedFiles(snapshotOf(second), snapshotOf(first));
    expect([...changed.keys()]).toEqual([join("types", "run.d.ts")]);
    const folders = [snapshotOf(first), changed].map((files, index) => {
      writeFiles(join(scratch, `release-${index}`), files);
      return join(scratch, `release-${index}`);
    });
    expect(packageBreaks(folders, second)).toEqual([]);
    expect(packageBreaks(folders, first)).toEqual(["happens-before: time was removed"]);
    writeFileSync(join(second, "dist/types/index.d.ts"), 'export * from "./run.js";');
    expect(packageBreaks(folders, second)).toEqual(["happens-before: version was removed"]);
  });
});

describe("a release's record of the command", () => {
  test("has the types of the JSON values on all lines", () => {
    expect(jsonTypes('{"a":[1,null],"b":1.0,"c":"\\" 2.5"}\n{"b":-1e3,"d":true}\n')).toEqual({
      "": "object",
      ".a": "array",
      ".a[]": "integer|null",
      ".b": "float",
      ".c": "string",
      ".d": "boolean",
    });
    expect(jsonTypes("Every check holds.\n")).toEqual({});
  });

  test("has only what the earlier ones lack", () => {
    const help = { subcommand: ["run"], flags: ["--json"] };
    const call = { words: ["run"], code: 0, types: { ".seed": "integer" } };
    const earlier = [help, call];
    expect(newRecords(earlier, earlier)).toEqual([]);
    const later = [
      { ...help, flags: ["--json", "--trace"] },
      { ...call, types: { ".seed": "integer", ".title": "string" } },
      { ...call, code: 1 },
      { ...call, input: "good.hb" },
    ];
    expect(newRecords(later, earlier)).toEqual([
      { ...help, flags: ["--trace"] },
      { ...call, types: { ".title": "string" } },
      { words: ["run"], code: 1 },
      { ...call, input: "good.hb" },
    ]);
  });
});

// The generated notices name the code that is shipped, and only that.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "vite";
import { expect, onTestFinished, test } from "vitest";
import {
  commandLicences,
  crateNotice,
  LICENCES,
  manualLicences,
  printed,
  siteLicences,
} from "../../scripts/build/licences.mjs";
import { isLong } from "../sample.js";

function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), "happens-before-licences-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** The notices that a plug-in writes for a site whose only script is Lit. */
async function noticesOf(plugin: ReturnType<typeof siteLicences>): Promise<string> {
  const outDir = scratch();
  const rolldownOptions = { input: "lit", preserveEntrySignatures: "strict" } as const;
  const options = { outDir, rolldownOptions };
  await build({ configFile: false, logLevel: "error", plugins: [plugin], build: options });
  return readFileSync(join(outDir, LICENCES), "utf8");
}

function namesIn(notices: string): string[] {
  expect(notices, "every notice has a text").not.toMatch(/^## .*\s*(?:^## |(?![^]))/m);
  return [...notices.matchAll(/^## ([^ ,\n]+)/gm)].map(([, name = ""]) => name);
}

test("the site's notices have the engines' crates, the runtimes and the fonts", async () => {
  const notices = await noticesOf(siteLicences());
  const names = namesIn(notices);
  for (const name of ["serde", "wasm-bindgen", "regex", "QuickJS-ng", "@fontsource-variable/inter"])
    expect(names).toContain(name);
  for (const name of ["clap", "syn", "happens-before"]) expect(names).not.toContain(name);
  expect(notices).toMatch(/^## dlmalloc-.*, in the Rust standard library$/m);
  expect(notices).toContain("Copyright: The Rust Project Developers");
  expect(notices).toContain("SIL OPEN FONT LICENSE");
});

test("the command's notices have its own crates", () => {
  const names = namesIn(commandLicences());
  for (const name of ["clap", "wasmi", "QuickJS-ng", "musl"]) expect(names).toContain(name);
  for (const name of ["wasm-bindgen", "clap_derive"]) expect(names).not.toContain(name);
});

// Long, because cargo must download these crates.
test.runIf(isLong)("a released command's notices have its compiler and its allocator", () => {
  const notices = commandLicences("x86_64-unknown-linux-musl", ["jit"]);
  const names = namesIn(notices);
  for (const name of ["wasmtime", "cranelift-codegen", "mimalloc"]) expect(names).toContain(name);
  expect(notices).toContain("Microsoft Corporation, Daan Leijen");
});

test("the manual's notices have the packages in its scripts", async () => {
  const notices = await noticesOf(manualLicences());
  expect(namesIn(notices)).toEqual(expect.arrayContaining(["@lit/reactive-element", "lit-html"]));
  expect(notices).toContain("Google LLC");
});

test("a crate without a licence file is accepted only under the Apache License", () => {
  const folder = scratch();
  const manifest_path = join(folder, "Cargo.toml");
  const crate = { name: "a", version: "1.0.0", authors: [], source: "", manifest_path };
  const textsUnder = (license: string) => crateNotice({ ...crate, license }).texts;
  expect(textsUnder("MIT/Apache-2.0").join()).toContain("TERMS AND CONDITIONS");
  for (const license of ["MIT", "MIT AND Apache-2.0"])
    expect(() => textsUnder(license)).toThrow("has no licence file");
  writeFileSync(join(folder, "license-mit"), "Its own text");
  expect(textsUnder("MIT")).toEqual(["Its own text"]);
});

test("a text is repeated only if its words differ", () => {
  const terms = "Permission is granted. ".repeat(30);
  const texts = [`© A\n${terms}end`, `© A  ${terms}end`, `© B\n${terms}end`];
  const all = printed(texts.map((text, k) => ({ name: `crate ${k}`, texts: [text] })));
  expect(all.match(/end$/gm)).toHaveLength(2);
  expect(all).toMatch(/## crate 1\n\nSee the text “© A .*” under crate 0\./);
});

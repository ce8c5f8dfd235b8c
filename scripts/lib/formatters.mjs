// What is formatted, and by which tool. `npm run format` writes the files, and the lint checks them.
import { existsSync, readdirSync } from "node:fs";
import { allProtocols, PROTOCOLS } from "./protocols.mjs";
import { run, runNode } from "./stages.mjs";

/** @typedef {"check" | "write"} Mode */

const SCRIPTS = ["bin", "web", "sandbox/src", "scripts", "tests", "*.ts", "docs/course/**/*.js"];

/** @param {string} parent */
const entriesOf = (parent) => readdirSync(parent).map((name) => `${parent}/${name}`);

/** The folders of the crates that have a lock file of their own. */
const outsideWorkspace = () =>
  ["fuzz", ...["bench", "examples", "tests/libraries"].flatMap(entriesOf)].filter((folder) =>
    existsSync(`${folder}/Cargo.lock`),
  );

/** The Rust files in a folder, without those of its builds. @param {string} folder @returns {string[]} */
const rustFilesIn = (folder) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return entry.name === "target" ? [] : rustFilesIn(path);
    return path.endsWith(".rs") ? [path] : [];
  });

/** @param {Mode} mode */
export function formatRust(mode) {
  const flags = mode === "check" ? ["--check"] : [];
  run("cargo", ["fmt", "--all", ...flags]);
  run("rustfmt", [
    ...flags,
    // rustfmt does not follow the modules that the registry's macro declares.
    ...allProtocols().map(({ folder }) => `${PROTOCOLS}/${folder}/mod.rs`),
    // Cargo cannot read the manifest of the planted bugs until they have been planted.
    ...outsideWorkspace().flatMap(rustFilesIn),
    "tests/programs/rust/main.rs",
  ]);
}

/** @param {Mode} mode */
export function formatScripts(mode) {
  const prettier = "node_modules/prettier/bin/prettier.cjs";
  runNode(prettier, [`--${mode}`, "--log-level", "warn", ...SCRIPTS]);
}

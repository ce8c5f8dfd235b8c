// The parts of `npm run lint`: formatting, the linters and the type checkers.
import { readFileSync } from "node:fs";
import { GENERATE, QUICKJS } from "../build/steps.mjs";
import { CHECKER, FULL, NODES, OUT } from "../build/wasm-build.mjs";
import { formatRust, formatScripts } from "../lib/formatters.mjs";
import { TOOLCHAIN } from "../lib/setup.mjs";
import { Failure } from "../lib/stages.mjs";
import { compiles, DENY, node, OXLINT, STRICT_LINT, TOKIO, TSC } from "./checks.mjs";
import { pythonChecks } from "./python-checks.mjs";

const ON_THEIR_OWN = ["--ignoreConfig", "--noEmit", "--lib", "esnext,dom"];
const GENERATED_TYPES = [FULL, NODES, CHECKER].map(({ name }) => `${OUT}/${name}.d.ts`);

/** Leaves out what needs other projects' implementations, and the further copies of the engine. */
const WITHOUT_PEERS = ["bench", "guests", "wasm-first", "wasm-nodes"]
  .map((name) => `--exclude happens-before-${name}`)
  .join(" ");

/** TypeScript would merge two Rust types of the same name into one interface. */
function generatedOnce() {
  for (const file of GENERATED_TYPES) {
    /** @type {string[]} */
    const names = readFileSync(file, "utf8").match(/(?<=^export interface )\w+/gm) ?? [];
    const twice = names.find((name, place) => names.indexOf(name) < place);
    if (twice) throw new Failure(`${file} declares ${twice} twice. Rename one with tsify(rename).`);
  }
}

/** @type {import("./runner.mjs").Part[]} */
export const LINT_PARTS = [
  {
    name: "rust-lint",
    needs: [TOOLCHAIN, ...QUICKJS],
    runsBeside: true,
    checks: [
      { name: "Rust format", run: () => formatRust("check") },
      compiles("Rust lint", `clippy --workspace --all-targets ${WITHOUT_PEERS} ${TOKIO} ${DENY}`),
    ],
  },
  {
    name: "scripts",
    // The page imports the types of the engines' bindings.
    needs: GENERATE,
    checks: [
      // The projects skip declaration files, where an unknown name would silently be `any`.
      node("TypeScript types: generated from Rust", TSC, ...ON_THEIR_OWN, ...GENERATED_TYPES),
      { name: "TypeScript types: each is generated once", run: generatedOnce },
      node("TypeScript types: page", TSC, "--project", "tsconfig.json"),
      node("TypeScript types: tools and tests", TSC, "--project", "tsconfig.node.json"),
      { name: "TypeScript format", run: () => formatScripts("check") },
      node("TypeScript lint", OXLINT, ...STRICT_LINT),
      { name: "Python lint and types", run: pythonChecks },
    ],
  },
];

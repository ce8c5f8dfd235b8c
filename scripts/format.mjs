// `npm run format`: formats the TypeScript, the JavaScript and the Rust.
import { formatRust, formatScripts } from "./lib/formatters.mjs";
import { runStages } from "./lib/stages.mjs";

await runStages([
  { name: "TypeScript format", run: () => formatScripts("write") },
  { name: "Rust format", run: () => formatRust("write") },
]);

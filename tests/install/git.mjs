// Installs the last commit from its git URL with npm, pip and cargo. pip needs the same build as npm,
// and reuses it.
// `node tests/install/git.mjs [npm] [pip] [cargo]` runs only some of them.
import { pathToFileURL } from "node:url";
import { ROOT, runStages } from "../../scripts/lib/stages.mjs";
import { checkCargo, checkNpm, checkPip, keepBuild } from "./jobs.mjs";

const url = pathToFileURL(ROOT).href.replace(/\/$/, "");
const command = ["--locked", "--profile", "quick", "--git", url, "happens-before-cli"];
const wanted = process.argv.slice(2);

await runStages(
  [
    { name: "npm", run: () => checkNpm("--allow-git=root", `git+${url}`).then(keepBuild) },
    { name: "pip", run: () => checkPip(`git+${url}#subdirectory=python`) },
    { name: "cargo", run: () => checkCargo({ dependency: `{ git = "${url}" }`, command }) },
  ]
    .filter(({ name }) => wanted.length === 0 || wanted.includes(name))
    .map((stage) => ({ ...stage, check: true })),
);

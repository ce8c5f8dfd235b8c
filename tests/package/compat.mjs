// Runs the program that was written against release 0.1.0 with the package as it is built now.
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT, runNode } from "../../scripts/lib/stages.mjs";

// Inside the repository, where Node also finds markdown-it and remark.
const project = join(ROOT, "target/compat-js");
rmSync(project, { recursive: true, force: true });
mkdirSync(project, { recursive: true });
// Without a manifest of its own, the name would resolve to the repository's root.
writeFileSync(join(project, "package.json"), "{}");
cpSync(join(ROOT, "package"), join(project, "node_modules/happens-before"), { recursive: true });
cpSync(join(ROOT, "tests/compat/js/use.mjs"), join(project, "use.mjs"));
runNode(join(project, "use.mjs"), []);

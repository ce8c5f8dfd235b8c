// Copies what has been built into package/, with a manifest that has no build scripts: the npm
// package as it is released. An install from git packs the same files from the repository's root.
import { chmodSync, cpSync, globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { addresses } from "../lib/addresses.mjs";
import { ROOT } from "../lib/stages.mjs";

const PACKAGE = join(ROOT, "package");
const LICENCES = ["LICENSE-APACHE", "LICENSE-MIT"];
const CONTENTS = ["bin", "dist", "custom-elements.json", "SKILL.md", ...LICENCES];
const DOCS = join(ROOT, "dist/docs");

// Binaries that come from other machines lose their mode on the way.
for (const path of globSync("bin/**/happens-before*", { cwd: ROOT }))
  chmodSync(join(ROOT, path), 0o755);

for (const name of CONTENTS) {
  rmSync(join(PACKAGE, name), { recursive: true, force: true });
  cpSync(join(ROOT, name), join(PACKAGE, name), {
    recursive: true,
    filter: (source) => source !== DOCS,
  });
}

const manifest = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
for (const key of ["private", "scripts", "//", "devDependencies"]) delete manifest[key];
const { repository, site } = addresses();
if (repository) manifest.repository = { type: "git", url: `git+${repository}.git` };
if (site) manifest.homepage = site;
writeFileSync(join(PACKAGE, "package.json"), `${JSON.stringify(manifest, undefined, 2)}\n`);

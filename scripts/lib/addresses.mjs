// The addresses of the repository and of its site. They are set in one place, `repository` and
// `homepage` in Cargo.toml, and are empty in a plain clone.
// `node scripts/lib/addresses.mjs REPOSITORY [SITE]` fills them in; the workflows do that.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const MANIFEST = join(import.meta.dirname, "../../Cargo.toml");

/** @param {string} key */
const line = (key) => new RegExp(`^${key} = "(.*)"$`, "m");

/** @param {string} [manifest] The text of Cargo.toml. */
export function addresses(manifest = readFileSync(MANIFEST, "utf8")) {
  return {
    repository: line("repository").exec(manifest)?.[1] ?? "",
    site: line("homepage").exec(manifest)?.[1] ?? "",
  };
}

/** The addresses as constants for Vite; `web/shared/addresses.ts` reads them. */
export function addressConstants() {
  const { repository, site } = addresses();
  // The dev server defines plain names only on its own pages, and the widget runs on others too.
  return {
    "import.meta.env.REPOSITORY_URL": JSON.stringify(repository),
    "import.meta.env.SITE_URL": JSON.stringify(site),
  };
}

/** Without a final slash. @param {string} address */
function checked(address) {
  if (!/^https?:\/\/[^\s"\\#?]+$/.test(address)) throw new Error(`not a web address: ${address}`);
  return address.replace(/\/+$/, "");
}

/** The text of Cargo.toml with the addresses filled in.
 * @param {string} manifest @param {string} repository @param {string} site May be empty. */
export function withAddresses(manifest, repository, site) {
  return manifest
    .replace(line("repository"), () => `repository = "${checked(repository)}"`)
    .replace(line("homepage"), () => `homepage = "${site && `${checked(site)}/`}"`);
}

/** Whether a release can link to these addresses. @param {ReturnType<typeof addresses>} given */
export const arePublic = ({ repository, site }) =>
  [repository, site].every((it) =>
    /^https?:\/\/(?!(?:localhost|127\.[\d.]+|\[::1\])(?:[:/]|$))/.test(it),
  );

if (import.meta.main) {
  const [repository, site = ""] = process.argv.slice(2);
  if (repository === undefined) {
    console.error("usage: node scripts/lib/addresses.mjs REPOSITORY [SITE]");
    process.exit(1);
  }
  writeFileSync(MANIFEST, withAddresses(readFileSync(MANIFEST, "utf8"), repository, site));
}

// Finds broken links and anchors in Markdown files and in a built site. Only local files are
// checked: no link to another host is followed.
import { globSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { check, LinkState } from "linkinator";
import { Failure } from "../lib/stages.mjs";

// linkinator would ask a proxy even for the pages of its own server on localhost.
for (const name of Object.keys(process.env))
  if (/^https?_proxy$/i.test(name)) delete process.env[name];

/**
 * The broken links of some files below `root`, as `FILE: LINK`.
 * @param {string} root @param {string[]} files
 * @param {import("linkinator").CheckOptions | {}} [options]
 */
export async function brokenLinks(root, files, options = { directoryListing: true }) {
  const broken = [];
  // One file at a time: linkinator misses a broken anchor in a page that it has already fetched.
  for (const path of files) {
    /** The server that linkinator starts, which is the first thing it asks for. @type {string=} */
    let own;
    /** @param {string} url */
    const linksToSkip = async (url) => (own ??= new URL(url).origin) !== new URL(url).origin;
    const settings = { serverRoot: root, path, markdown: true, checkFragments: true, linksToSkip };
    const { links } = await check({ ...options, ...settings });
    for (const { url, state } of links)
      if (state === LinkState.BROKEN) broken.push(`${path}: ${url}`);
  }
  return [...new Set(broken)];
}

/** Something that a page loads from another host without being asked to. */
const FOREIGN =
  /<(?:script|img|source|iframe|link)\b[^>]*?\b(?:src|href)="((?!data:)(?:[a-z][a-z+.-]*:|\/\/)[^"]*)"/gi;

/**
 * Fails if the documentation has a broken link or loads anything from another host.
 * @param {string} folder A folder of the built site.
 */
export async function checkLinks(folder) {
  const root = dirname(folder);
  // rustdoc checks its own pages.
  const pages = globSync("**/*.html", { cwd: folder, exclude: ["api/**"] }).map((file) =>
    join(basename(folder), file),
  );
  const foreign = pages.flatMap((page) =>
    [...readFileSync(join(root, page), "utf8").matchAll(FOREIGN)].map(
      ([, url]) => `${page}: ${url}`,
    ),
  );
  // In the playground's address, a fragment names a run and not an anchor.
  const playground = /: (?:index\.html|embed\.html)?#/;
  const broken = (await brokenLinks(root, pages, {})).filter((link) => !playground.test(link));
  const all = [...broken, ...foreign];
  if (all.length > 0) throw new Failure(`broken or foreign links:\n${all.join("\n")}`);
}

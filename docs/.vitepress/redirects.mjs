// Keeps the addresses of released pages whose contents have moved, together with their anchors.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { FORMER_CHAPTER, MOVED_PAGES, MOVED_SECTIONS } from "./moves.mjs";

/** A chapter that was split. It still has a glossary, with some of its former entries. */
const SPLIT = "10-overload";

/** The pages of a chapter of the built site, without `.html`.
 * @param {string} folder @param {string} chapter */
const pagesOf = (folder, chapter) =>
  readdirSync(join(folder, "course", chapter)).map((file) => posix.basename(file, ".html"));

/** Pairs of old and new addresses. @param {string} folder @returns {[string, string][]} */
function movesIn(folder) {
  /** @param {[string, string]} move @returns {[string, string][]} */
  const ofChapter = ([chapter, former]) =>
    pagesOf(folder, chapter)
      .filter((page) => former !== SPLIT || page !== "glossary")
      .map((page) => [`course/${former}/${page}`, `course/${chapter}/${page}`]);
  return [
    ...Object.entries(MOVED_PAGES),
    ...Object.entries(FORMER_CHAPTER).flatMap(ofChapter),
    ["course/2-time/15-ntp-strata", "course/2-time/45-ntp-strata"],
  ];
}

/** The link from one page to an address. @param {string} from @param {string} address */
function link(from, address) {
  const [page = "", anchor] = address.split("#");
  return `${posix.relative(posix.dirname(from), page)}.html${anchor ? `#${anchor}` : ""}`;
}

/** A script that goes to the link for the reader's anchor, or else to `page` if there is one.
 * @param {string[][]} sections Pairs of `#anchor` and link. @param {string} [page] */
const forwarding = (sections, page) => `<script>{
const to = new Map(${JSON.stringify(sections)}).get(location.hash)${page ? ` ?? "${page}" + location.hash` : ""};
if (to) location.replace(to);
}</script>`;

/** The page that stands at a former address. @param {string} former @param {string} page */
function redirect(former, page) {
  const target = link(former, page);
  const sections = Object.entries(MOVED_SECTIONS[former] ?? {}).map(([anchor, to]) => [
    `#${anchor}`,
    link(former, /^(?:#|$)/.test(to) ? page + to : to),
  ]);
  // A refresh drops the anchor, so it is only for readers without JavaScript.
  return `<!doctype html><html lang="en"><title>Moved</title>
${forwarding(sections, target)}
<noscript><meta http-equiv="refresh" content="0; url=${target}"></noscript>
<a href="${target}">This page has moved.</a></html>\n`;
}

/** Lets the split chapter's glossary forward the entries that have left it.
 * @param {string} folder */
function forwardGlossary(folder) {
  /** @param {string} page */
  const read = (page) => readFileSync(join(folder, `${page}.html`), "utf8");
  const glossary = `course/${SPLIT}/glossary`;
  const sections = Object.entries(FORMER_CHAPTER)
    .filter(([, former]) => former === SPLIT)
    .map(([chapter]) => `course/${chapter}/glossary`)
    .flatMap((page) =>
      [...read(page).matchAll(/<h2 id="(.+?)"/g)].map(([, id]) => [
        `#${id}`,
        link(glossary, `${page}#${id}`),
      ]),
    );
  const html = read(glossary).replace("</head>", `${forwarding(sections)}</head>`);
  writeFileSync(join(folder, `${glossary}.html`), html);
}

/** @param {string} folder The built site. */
export function writeRedirects(folder) {
  for (const [former, page] of movesIn(folder)) {
    const file = join(folder, `${former}.html`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, redirect(former, page));
  }
  forwardGlossary(folder);
}

// Keeps the addresses of released pages whose contents have moved: to the protocols' own pages, or to
// another place in the course.
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";

const PROTOCOL_OF_PAGE = {
  gossip: "gossip",
  locks: "lock",
  ordering: "broadcast",
  registers: "abd",
  silence: "rpc",
  time: "ntp",
};

/** For each chapter that has moved, its former folder. */
const FORMER_CHAPTER = {
  "11-caching": "10-overload",
  "12-operations": "10-overload",
  "14-security": "12-security",
  "15-own-node": "11-own-node",
  "16-raft-lab": "14-raft-lab",
};

/** Pairs of old and new addresses. @param {string} folder @returns {[string, string][]} */
function movesIn(folder) {
  /** @param {string} chapter @param {string} former @returns {[string, string][]} */
  const pagesOf = (chapter, former) =>
    readdirSync(join(folder, "course", chapter))
      // The chapter that was split still has its glossary.
      .filter((page) => former !== "10-overload" || page !== "glossary.html")
      .map((page) => [`course/${former}/${page}`, `course/${chapter}/${page}`]);
  return [
    ...Object.entries(PROTOCOL_OF_PAGE).map(
      /** @returns {[string, string]} */
      ([page, protocol]) => [`${page}.html`, `protocols/${protocol}.html`],
    ),
    ...Object.entries(FORMER_CHAPTER).flatMap(([chapter, former]) => pagesOf(chapter, former)),
    ["course/2-time/15-ntp-strata.html", "course/2-time/45-ntp-strata.html"],
  ];
}

/** @param {string} folder The built site. */
export function writeRedirects(folder) {
  for (const [former, page] of movesIn(folder)) {
    const target = posix.relative(posix.dirname(former), page);
    const file = join(folder, former);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(
      file,
      `<!doctype html><html lang="en"><title>Moved</title>
<meta http-equiv="refresh" content="0; url=${target}"><a href="${target}">This page has moved.</a></html>\n`,
    );
  }
}

// Keeps the addresses of released pages whose contents have moved: into a folder of the manual, to the
// protocols' own pages, or to another place in the course.
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";

/** For each former page at the top of the manual, where it is now.
 * @type {Record<string, string>} */
export const MOVED_PAGES = {
  build: "guides/test-any-program-or-history",
  captions: "reference/captions-and-buttons",
  clocks: "reference/clocks-in-rust",
  command: "reference/command",
  comparing: "reference/comparing-protocols",
  contributing: "contributing/index",
  crdts: "reference/crdts-and-merkle-trees-in-rust",
  "design-answers": "reference/answers-about-a-design",
  "design-editor": "reference/design-editor",
  "design-language": "reference/design-language",
  diagrams: "contributing/draw-your-protocol",
  embedding: "reference/embedding",
  exploring: "reference/searching-and-shrinking",
  exports: "reference/pictures-and-exports",
  "failure-detection": "reference/failure-detectors",
  fencing: "reference/fencing-in-rust",
  histories: "reference/checking-histories",
  install: "reference/installing",
  javascript: "reference/javascript-package",
  lessons: "contributing/write-a-lesson",
  library: "guides/test-your-rust-code",
  limits: "reference/limits",
  load: "reference/systems-under-load",
  logs: "reference/logs-with-vector-clocks",
  maelstrom: "reference/test-a-program-with-maelstroms-command-line",
  narration: "contributing/narration",
  offline: "reference/offline-use-and-updates",
  "own-node": "reference/bring-your-own-node",
  "own-node-javascript": "reference/javascript-nodes",
  "own-system": "guides/design-a-system",
  quorums: "reference/quorum-library",
  "raft-lab": "reference/raft-lab",
  reference: "reference/index",
  releasing: "contributing/making-a-release",
  scenario: "reference/scenario-language",
  search: "reference/how-the-search-finds-bugs",
  teaching: "reference/assignments-and-grading",
  testing: "contributing/what-is-tested",
  trace: "reference/recordings",
  tutorial: "guides/write-a-protocol",
  understand: "guides/learn-and-teach",
  upgrading: "reference/upgrading",
  verdicts: "reference/verdicts",
  "virtual-time": "reference/test-a-program-in-virtual-time",
  wasi: "reference/wasi-nodes",
  why: "reference/explanations",
  write: "guides/put-a-run-into-your-docs",

  gossip: "protocols/gossip",
  locks: "protocols/lock",
  ordering: "protocols/broadcast",
  registers: "protocols/abd",
  silence: "protocols/rpc",
  time: "protocols/ntp",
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
    ...Object.entries(MOVED_PAGES).map(
      /** @returns {[string, string]} */
      ([former, page]) => [`${former}.html`, `${page}.html`],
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
    // A refresh drops the anchor, so it is only for readers without JavaScript.
    writeFileSync(
      file,
      `<!doctype html><html lang="en"><title>Moved</title>
<script>location.replace("${target}" + location.search + location.hash)</script>
<noscript><meta http-equiv="refresh" content="0; url=${target}"></noscript>
<a href="${target}">This page has moved.</a></html>\n`,
    );
  }
}

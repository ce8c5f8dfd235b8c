// Where the pages and sections of released sites are now. An address is a path in docs/ without `.md`.

/** The address of a module's Rust documentation. @param {string} name */
export const rustModule = (name) => `api/rust/happens_before_primitives/${name}/index`;

const MAELSTROM = "reference/test-a-program-with-maelstroms-command-line";

/** For each former page, where it is now.
 * @type {Record<string, string>} */
export const MOVED_PAGES = {
  build: "guides/test-any-program-or-history",
  captions: "reference/captions-and-buttons",
  clocks: rustModule("clocks"),
  command: "reference/command",
  comparing: "reference/comparing-protocols",
  contributing: "contributing/index",
  crdts: rustModule("crdt"),
  "design-answers": "reference/answers-about-a-design",
  "design-editor": "reference/design-editor",
  "design-language": "reference/design-language",
  diagrams: "contributing/draw-your-protocol",
  embedding: "reference/embedding",
  exploring: "reference/searching-and-shrinking",
  exports: "reference/pictures-and-exports",
  "failure-detection": rustModule("detect"),
  fencing: rustModule("fencing"),
  histories: "reference/checking-histories",
  install: "reference/installing",
  javascript: "reference/javascript-package",
  lessons: "contributing/write-a-lesson",
  library: "guides/test-your-rust-code",
  limits: "reference/limits",
  load: "reference/systems-under-load",
  logs: "reference/logs-with-vector-clocks",
  maelstrom: MAELSTROM,
  narration: "contributing/narration",
  offline: "reference/offline-use-and-updates",
  "own-node": "reference/bring-your-own-node",
  "own-node-javascript": "reference/javascript-nodes",
  "own-system": "guides/design-a-system",
  quorums: rustModule("quorum"),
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
  "virtual-time": MAELSTROM,
  wasi: "reference/wasi-nodes",
  why: "reference/explanations",
  write: "guides/put-a-run-into-your-docs",

  "reference/clocks-in-rust": rustModule("clocks"),
  "reference/crdts-and-merkle-trees-in-rust": rustModule("crdt"),
  "reference/failure-detectors": rustModule("detect"),
  "reference/fencing-in-rust": rustModule("fencing"),
  "reference/quorum-library": rustModule("quorum"),
  "reference/test-a-program-in-virtual-time": MAELSTROM,

  gossip: "protocols/gossip",
  locks: "protocols/lock",
  ordering: "protocols/broadcast",
  registers: "protocols/abd",
  silence: "protocols/rpc",
  time: "protocols/ntp",
};

/** For each chapter that has moved, its former folder. */
export const FORMER_CHAPTER = {
  "11-caching": "10-overload",
  "12-operations": "10-overload",
  "14-security": "12-security",
  "15-own-node": "11-own-node",
  "16-raft-lab": "14-raft-lab",
};

// These pages have moved twice, so their sections have two former addresses.
const CLOCKS = {
  "clocks-in-rust": "",
  "logical-clocks": "#choosing-a-clock",
  "timestamps-for-any-run": "reference/command#scenarios",
};
const CRDTS = {
  "crdts-and-merkle-trees-in-rust": "",
  "sending-states": "#sending-states-or-operations",
  "sending-operations": "#sending-states-or-operations",
  "merkle-trees": rustModule("merkle"),
};
const DETECTORS = {
  "failure-detectors": "",
  "the-rust-types": "",
  "choosing-a-timeout": "reference/rust-libraries",
};
const FENCING = { "fencing-in-rust": "", tokens: "", "the-store": "" };
const QUORUMS = { "the-quorum-library": "", "methods-of-quorums": "" };
const VIRTUAL_TIME = {
  "test-a-program-in-virtual-time": "",
  flags: "#in-virtual-time",
  "a-scenario-with-a-module": "reference/bring-your-own-node#a-scenario-with-a-module",
};

/** For each former page, its anchors that the new page lacks. Each leads to `#anchor` on the new
 * page, to the top of that page (""), or to another address.
 * @type {Record<string, Record<string, string>>} */
export const MOVED_SECTIONS = {
  "reference/clocks-in-rust": CLOCKS,
  "reference/crdts-and-merkle-trees-in-rust": CRDTS,
  "reference/failure-detectors": DETECTORS,
  "reference/fencing-in-rust": FENCING,
  "reference/quorum-library": QUORUMS,
  "reference/test-a-program-in-virtual-time": VIRTUAL_TIME,
  build: {
    "test-your-own-system": "",
    "a-history-from-elsewhere": "#a-recorded-history",
    "a-protocol-of-your-own": "guides/write-a-protocol#in-your-own-crate",
    "a-state-machine-of-your-own-on-raft":
      "guides/test-your-rust-code#a-protocol-or-a-state-machine",
    "an-existing-rust-library": "guides/test-your-rust-code",
    "a-question-about-a-known-protocol": "reference/searching-and-shrinking",
  },
  clocks: {
    ...CLOCKS,
    "which-one": "#choosing-a-clock",
    "what-can-go-wrong": "#choosing-a-clock",
    "stamps-on-any-run": "reference/command#scenarios",
    "the-protocol-clocks": "protocols/clocks",
    "how-it-is-tested": "",
  },
  crdts: {
    ...CRDTS,
    "how-it-is-tested": "",
  },
  embedding: {
    "runs-in-your-own-pages": "",
    pictures: "reference/pictures-and-exports#pictures",
    "see-also": "",
  },
  exploring: {
    "searching-shrinking-and-comparing": "",
    "see-also": "",
    "the-same-faults-under-another-protocol": "reference/comparing-protocols",
    "what-a-partition-costs": "reference/comparing-protocols#what-a-partition-costs",
    "what-the-papers-say": "reference/comparing-protocols#what-the-papers-say",
    "systems-under-load": "reference/systems-under-load",
    "change-a-parameter-while-the-run-plays":
      "reference/systems-under-load#change-a-parameter-while-the-run-plays",
    "look-at-a-trace": "reference/systems-under-load#look-at-a-trace",
  },
  "failure-detection": {
    ...DETECTORS,
    "failure-detection-who-is-dead-and-who-says-so": "",
    "the-data-types": "",
    "the-protocol": "protocols/detector",
    "what-a-timeout-costs": "reference/rust-libraries",
    "what-is-checked": "protocols/detector#how-it-is-checked",
  },
  fencing: {
    ...FENCING,
    "tokens-leases-and-a-fenced-store": "",
    "what-can-go-wrong-and-where-it-is-shown": "#common-bugs",
    "how-it-is-tested": "",
  },
  gossip: {
    "gossip-how-a-rumour-reaches-everybody": "",
    "how-many-rounds": "#how-fast-a-rumour-spreads",
    "what-can-go-wrong": "#how-often-a-rumour-dies-out",
    "what-is-checked": "#when-a-check-is-not-judged",
    "how-it-is-tested": "contributing/what-is-tested#every-protocol",
  },
  histories: {
    "histories-and-logs-of-other-systems": "",
    "histories-and-logs": "",
    "histories-check": "",
    "in-the-page": "#in-the-playground",
    limits: "reference/limits#histories-and-logs",
    "logs-causal": "reference/logs-with-vector-clocks",
    "quorum-tables-quorum": "reference/command#quorum",
    "our-runs-for-others-export": "reference/pictures-and-exports#other-formats",
    "exporting-a-run-export": "reference/pictures-and-exports#other-formats",
    "see-also": "",
  },
  javascript: {
    "the-package-for-javascript": "",
    looks: "#styling",
    "a-run-without-a-picture": "#run-a-scenario-from-code",
  },
  lessons: {
    "choices-and-controls": "#choices",
  },
  library: {
    "test-a-rust-library": "",
  },
  locks: {
    "a-lock-service-and-redlock": "",
    operations: "",
    "the-lock-service": "",
    parameters: "",
    "what-is-promised": "#what-it-guarantees",
    stories: "",
    mistakes: `${rustModule("fencing")}#common-bugs`,
    redlock: "protocols/redlock",
    "how-it-is-tested": "contributing/what-is-tested#every-protocol",
  },
  narration: {
    designs: "#how-things-stand",
  },
  ordering: {
    "ordering-broadcast-mutual-exclusion-snapshots": "",
    broadcast: "",
    "mutual-exclusion": "protocols/mutex",
    snapshots: "protocols/snapshot",
    "how-it-is-tested": "contributing/what-is-tested#every-protocol",
  },
  "own-system": {
    "design-your-own-system": "",
  },
  quorums: {
    ...QUORUMS,
    quorums: "",
    "when-to-use-it": "",
    "what-there-is": "#quorum-systems",
    "what-can-go-wrong": "#common-bugs",
    "how-it-is-tested": "",
  },
  "raft-lab": {
    "aimed-faults": "#faults",
  },
  registers: {
    "replicated-registers-abd-and-dynamo": "",
    "when-to-use-which": "",
    "what-holds-when": "protocols/dynamo#what-the-checks-mean",
    "r-w-n-is-not-enough": `${rustModule("quorum")}#common-bugs`,
    "cap-as-a-switch": "course/3-replication/60-cap",
    "what-can-go-wrong": "",
    "where-it-is-simpler-than-the-paper": "#what-it-simplifies",
  },
  scenario: {
    "which-runs-a-caption-is-for": "reference/captions-and-buttons#which-runs-a-caption-is-for",
    "the-picture": "reference/captions-and-buttons#the-picture",
    "counting-messages": "#what-must-hold",
    designs: "reference/design-language",
    limits: "reference/limits",
    "see-also": "",
  },
  silence: {
    "no-answer-retries-keys-and-how-often-something-is-done": "",
    "the-choices": "#choosing-the-semantics",
    "what-the-server-keeps": "#choosing-the-semantics",
    "what-is-checked": "#how-it-is-checked",
    "how-it-is-tested": "contributing/what-is-tested#every-protocol",
  },
  testing: {
    "what-is-tested-and-how-far": "",
    "which-promises-survive-which-system": "reference/command#many-runs",
    "chaos-over-the-catalogue": "#random-runs",
    "mistakes-on-purpose": "#do-the-checks-catch-bugs",
    "paxos-and-multi-paxos": "#do-the-checks-catch-bugs",
    "promises-without-a-quorum": "",
    shrinking: "reference/searching-and-shrinking#find-a-failing-seed-and-shrink-it",
    "every-order-there-is-within-bounds":
      "reference/searching-and-shrinking#try-every-order-within-bounds",
    "same-faults-other-protocol": "reference/comparing-protocols",
    recordings: "#other-tests",
    laws: "#other-tests",
    "going-back": "#other-tests",
    "histories-recorded-elsewhere": "#other-tests",
    size: "",
  },
  time: {
    "physical-clocks": "",
    "in-a-scenario": "reference/scenario-language#actions",
    "asking-for-the-time": `${rustModule("clocks")}#clock-synchronization`,
    "led-by-others-ntp": "",
    "last-write-wins": "protocols/lww",
    "intervals-and-commit-wait": "protocols/commit-wait",
    "how-it-is-tested": "contributing/what-is-tested#every-protocol",
    "what-there-is-not": "#what-it-simplifies",
  },
  trace: {
    "what-is-different-on-stage-now": "#changes-to-the-picture-now",
  },
  understand: {
    "watch-and-break-it": "",
    "three-runs-that-surprise": "#take-the-course",
    "three-surprising-runs": "#take-the-course",
    "go-on": "#what-else-you-can-do",
  },
  upgrading: {
    "from-7387fcc0": "#from-0-2-0",
    embedding: "#embedding-and-pictures",
    pictures: "#embedding-and-pictures",
    checks: "#corrected-verdicts",
    "lost-disks": "#corrected-verdicts",
    "your-own-nodes": "#commands-and-tests",
    "the-harness": "#commands-and-tests",
    designs: "#commands-and-tests",
    "the-course": "#commands-and-tests",
    scenarios: "#commands-and-tests",
    "from-5bf15d32": "#from-0-1-0",
    "upgrading-from-0-1-0": "#from-0-1-0",
    "upgrading-from-010": "#from-0-1-0",
    "corrected-tools": "#corrected-checks",
    "from-2084938": "#from-the-first-release",
    "the-command-1": "#the-command",
    "rust-1": "#rust",
    "kafkas-associated-types": "#rust",
    "kafka-s-associated-types": "#rust",
    "the-snapshot-protocols-associated-types": "#rust",
    "the-snapshot-protocol-s-associated-types": "#rust",
    "dynamos-associated-types": "#rust",
    "dynamo-s-associated-types": "#rust",
    javascript: "#javascript-and-python",
    python: "#javascript-and-python",
  },
  "virtual-time": VIRTUAL_TIME,
  why: {
    "why-and-why-not": "",
  },
  write: {
    "write-the-story": "#add-captions",
    "docs-that-never-lie": "#test-your-docs",
  },
};

// The Raft lab's reference solution, and the edits that turn it into other correct and wrong Rafts.
import { readFileSync } from "node:fs";

const REFERENCE = readFileSync("maelstrom/lab/raft.js", "utf8").replaceAll("\r\n", "\n");

/** Texts of the reference, each with its replacement. */
export type Edits = [string, string][];

export function program(...edits: Edits[]): string {
  let code = REFERENCE;
  for (const [text, replacement] of edits.flat()) {
    const parts = code.split(text);
    if (parts.length !== 2) throw new Error(`The program must have this exactly once: ${text}`);
    code = parts.join(replacement);
  }
  return code;
}

const REFUSE = 'node.reply(request, error(node.errors.temporarilyUnavailable, "not the leader"));';
const APPEND = "const [index, entry] =";
const TRUNCATE =
  "if (firstNew >= 0) writeLog(prevLogIndex + 1 + firstNew, entries.slice(firstNew));";
const UP_TO_DATE =
  "lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= lastIndex())";
const MATCHES = "log[prevLogIndex]?.term !== prevLogTerm";
const TIMEOUT = "ELECTION_TIMEOUT_MS * (1 + Math.random())";
const SYNC_AND_SEND = "node.disk.sync().then(() => node.send(peer, message));";

export const SILENT: Edits = [["const state =", "return; const state ="]];
const NO_OP: Edits = [
  [
    "heartbeatTimer = setInterval",
    `const [index, own] = [log.length, term];
    writeLog(index, [{ term, command: {} }]);
    node.disk.sync().then(() => term === own && countCopy(node.nodeId(), index));
    heartbeatTimer = setInterval`,
  ],
];
const FORWARDING: Edits = [
  ["let heartbeatTimer;", "let heartbeatTimer, known;"],
  ['if (role !== "follower")', 'known = leader; if (role !== "follower")'],
  [
    REFUSE,
    `if (!known || request.src[0] === 'n') throw new node.RPCError(11);
        node.reply(request, await node.rpc(known, request.body));`,
  ],
];
const PRE_VOTE: Edits = [
  ["setTimeout(becomeCandidate,", "setTimeout(canvass,"],
  ["// This message may be", "heardAt = performance.now(); backers = null; //"],
  [
    "function countVote",
    `let backers = null, heardAt = -Infinity;
        function canvass() {
          if (isMajority(1)) return becomeCandidate();
          backers = new Set([node.nodeId()]);
          resetElectionTimer();
          const last = { lastLogIndex: lastIndex(), lastLogTerm: log.at(-1).term };
          for (const peer of node.peers()) send(peer, { type: 'canvass', ...last });
        }
        onPeer('canvass', (peer, body) => {
          const hasLeader = role === 'leader' || performance.now() - heardAt < 150;
          send(peer, { type: 'backing', ok: !hasLeader && body.term === term && isUpToDate(body) });
        });
        onPeer('backing', (peer, body) => {
          if (!body.ok || role === 'leader' || !isMajority(backers?.add(peer).size)) return;
          backers = null;
          becomeCandidate();
        });
        function countVote`,
  ],
];
/** Entries travel only with heartbeats. */
const BATCHING: Edits = [["replicate();\n  await", "await"]];
const ONE_BY_ONE: Edits = [
  ["log.slice(prevLogIndex + 1)", "log.slice(prevLogIndex + 1, prevLogIndex + 2)"],
  [
    "countCopy(follower, body.match);",
    `const isNews = body.match > matchIndex.get(follower);
        countCopy(follower, body.match);
        if (isNews && body.match < lastIndex()) replicateTo(follower);`,
  ],
];
const QUICK: Edits = [
  [TIMEOUT, "150 + 150 * Math.random()"],
  ["HEARTBEAT_MS = 100", "HEARTBEAT_MS = 50"],
];
const SLOW: Edits = [[TIMEOUT, "700 + 300 * Math.random()"]];

/** Other correct Rafts. */
export const STYLES: [string, Edits[]][] = [
  ["forwarding, long timeouts", [FORWARDING, SLOW]],
  ["no-op, single entries, short timeouts", [NO_OP, ONE_BY_ONE, QUICK]],
  ["pre-vote, batching", [PRE_VOTE, BATCHING]],
];

const NO_DISK: Edits = [["  recover();", ""]];
const NO_LOG_CHECK: Edits = [[UP_TO_DATE, "true"]];
const OLD_TERM: Edits = [["if (log[onMajority].term === term) ", ""]];
const ALWAYS_TRUNCATE: Edits = [
  [
    TRUNCATE,
    "if (entries.length > 0 || prevLogIndex < lastIndex()) writeLog(prevLogIndex + 1, entries);",
  ],
];
const LOCAL_READ: Edits = [
  [
    APPEND,
    `if (request.body.type === 'read') return node.reply(request, apply(request.body));
    const [index, entry] =`,
  ],
];
const NO_LOG: Edits = [
  [APPEND, "return node.reply(request, apply(request.body)); const [index, entry] ="],
];
const NO_ELECTIONS: Edits = [["report(1);\n  resetElectionTimer();", "role = 'leader';"]];

/** Programs that have only what the lab has asked for so far, and the next stage's hint. */
export const UNFINISHED = [
  { stage: 1, edits: [NO_LOG, NO_ELECTIONS], hint: "Elect one leader" },
  { stage: 2, edits: [NO_LOG, NO_DISK], hint: "copy on a majority" },
  {
    stage: 3,
    edits: [NO_LOG_CHECK, OLD_TERM, ALWAYS_TRUNCATE, LOCAL_READ, NO_DISK],
    hint: "section 5.4.1",
  },
  { stage: 4, edits: [NO_DISK], hint: "(figure 2)" },
];

export interface Bug {
  name: string;
  stage: number;
  /** A part of the right hint. */
  hint: string;
  edits: Edits;
  /** Whether the clients see nothing wrong. */
  needsReports?: boolean;
}

const bug = (name: string, stage: number, hint: string, edits: Edits): Bug => ({
  name,
  stage,
  hint,
  edits,
});

const VOTE = "Store the term and the vote";
const RESTRICTION = "section 5.4.1";
const CONFLICT = "Remove entries only";
const ANSWER = "only after its own entry is committed";

export const CLASSIC_BUGS: Bug[] = [
  bug("vote not stored", 5, VOTE, [
    ["append({ term, votedFor })", "append({ term, votedFor: null })"],
  ]),
  bug("no log check when voting", 4, RESTRICTION, NO_LOG_CHECK),
  bug("no prevLogTerm check", 4, "prevLogTerm", [[MATCHES, "prevLogIndex > lastIndex()"]]),
  bug("old term committed by counting", 4, "section 5.4.2", OLD_TERM),
  bug("truncating on a stale append", 4, CONFLICT, ALWAYS_TRUNCATE),
  bug("answering before the commit", 3, ANSWER, [
    [
      "waiting.set(index, request);",
      `if (request.body.type === 'write') node.reply(request, { type: 'write_ok' });
        else waiting.set(index, request);`,
    ],
  ]),
  bug("reading locally", 4, "Put reads through the log", LOCAL_READ),
];

export const OTHER_BUGS: Bug[] = [
  bug("vote not synced", 5, VOTE, [
    ["send(candidate, { type", "node.send(candidate, { term, type"],
  ]),
  bug("granted vote not stored", 5, VOTE, [["candidate;\n    saveTermAndVote();", "candidate;"]]),
  {
    ...bug("own vote not stored", 5, VOTE, [
      [
        "votedFor = node.nodeId();\n  saveTermAndVote();",
        "votedFor = null; saveTermAndVote(); votedFor = node.nodeId();",
      ],
    ]),
    needsReports: true,
  },
  bug("entries not synced", 5, "sync it before", [
    [
      SYNC_AND_SEND,
      "if (body.success) node.send(peer, message); else node.disk.sync().then(() => node.send(peer, message));",
    ],
  ]),
  bug("voting twice", 4, "at most one candidate", [
    ["votedFor === null ||", "role === 'follower' ||"],
  ]),
  bug("longest log wins", 4, RESTRICTION, [[UP_TO_DATE, "lastLogIndex >= lastIndex()"]]),
  bug("last term wins", 4, RESTRICTION, [[UP_TO_DATE, "lastLogTerm >= ownTerm"]]),
  bug("heartbeats not checked", 4, "prevLogTerm", [
    [
      MATCHES,
      "entries.length > 0 ? log[prevLogIndex]?.term !== prevLogTerm : prevLogIndex > lastIndex()",
    ],
  ]),
  bug("truncating unless empty", 4, CONFLICT, [
    [TRUNCATE, "if (entries.length > 0) writeLog(prevLogIndex + 1, entries);"],
  ]),
  bug("truncating, with endless retries", 4, "conflicts", [
    ...ALWAYS_TRUNCATE,
    [
      "set(follower, body.next)",
      "set(follower, Math.max(body.next, matchIndex.get(follower) + 1))",
    ],
  ]),
  bug("answering for another entry", 4, ANSWER, [["waiting.clear();", ""]]),
];

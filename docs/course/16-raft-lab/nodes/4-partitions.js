// Raft without a disk. The section numbers are those of the extended Raft paper.
const node = require("./node");

const HEARTBEAT_MS = 100;
const ELECTION_TIMEOUT_MS = 300;

// The log begins with a placeholder, so its first index is 1.
let term = 0;
let votedFor = null;
const log = [{ term: 0 }];

let role = "follower";
let commitIndex = 0;
let lastApplied = 0;
let electionTimer;
let heartbeatTimer;
const store = new Map();
const votes = new Set();
const nextIndex = new Map();
const matchIndex = new Map();
/** The requests that this leader has yet to answer, by log index. */
const waiting = new Map();

const lastIndex = () => log.length - 1;
const isMajority = (count) => count > node.nodeIds().length / 2;

/** Tells the lab this node's state, and its log from index `from` on. */
function report(from = log.length) {
  const state = { term, role, commit: commitIndex, from, log: log.slice(from) };
  console.error(`raft-state ${JSON.stringify(state)}`);
}

/** Replaces the log from index `from` on. */
function writeLog(from, entries) {
  log.splice(from, Infinity, ...entries);
  report(from);
}

const send = (peer, body) => node.send(peer, { ...body, term });

// Elections (section 5.2)

/** Handles a message from a peer. A higher term first makes this node a follower. */
function onPeer(type, handler) {
  node.on(type, ({ src, body }) => {
    if (body.term > term) {
      term = body.term;
      votedFor = null;
      becomeFollower();
    }
    handler(src, body);
  });
}

function resetElectionTimer() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(becomeCandidate, ELECTION_TIMEOUT_MS * (1 + Math.random()));
}

function becomeFollower() {
  if (role === "leader") {
    clearInterval(heartbeatTimer);
    resetElectionTimer();
    // The next leader may or may not commit these requests, so their clients must time out.
    waiting.clear();
  }
  role = "follower";
  report();
}

function becomeCandidate() {
  role = "candidate";
  term += 1;
  votedFor = node.nodeId();
  report();
  resetElectionTimer();
  const last = { lastLogIndex: lastIndex(), lastLogTerm: log.at(-1).term };
  for (const peer of node.peers()) send(peer, { type: "request_vote", ...last });
  votes.clear();
  countVote(node.nodeId());
}

/** Whether a candidate's log is at least as up to date as this node's (section 5.4.1). */
function isUpToDate({ lastLogIndex, lastLogTerm }) {
  const ownTerm = log.at(-1).term;
  return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= lastIndex());
}

onPeer("request_vote", (candidate, body) => {
  const canVote = body.term === term && (votedFor === null || votedFor === candidate);
  const granted = canVote && isUpToDate(body);
  if (granted) {
    votedFor = candidate;
    resetElectionTimer();
  }
  send(candidate, { type: "vote", granted });
});

onPeer("vote", (voter, body) => {
  if (role === "candidate" && body.term === term && body.granted) countVote(voter);
});

function countVote(voter) {
  votes.add(voter);
  if (isMajority(votes.size)) becomeLeader();
}

function becomeLeader() {
  role = "leader";
  report();
  for (const id of node.nodeIds()) {
    nextIndex.set(id, log.length);
    matchIndex.set(id, id === node.nodeId() ? lastIndex() : 0);
  }
  clearTimeout(electionTimer);
  heartbeatTimer = setInterval(replicate, HEARTBEAT_MS);
  replicate();
}

// Log replication (section 5.3)

function replicate() {
  for (const peer of node.peers()) replicateTo(peer);
}

function replicateTo(peer) {
  const prevLogIndex = nextIndex.get(peer) - 1;
  send(peer, {
    type: "append_entries",
    prevLogIndex,
    prevLogTerm: log[prevLogIndex].term,
    entries: log.slice(prevLogIndex + 1),
    leaderCommit: commitIndex,
  });
}

onPeer("append_entries", (leader, body) => {
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = body;
  const refusal = { type: "appended", success: false, next: Math.min(prevLogIndex, log.length) };
  if (body.term < term) return send(leader, refusal);
  if (role !== "follower") becomeFollower();
  resetElectionTimer();
  if (log[prevLogIndex]?.term !== prevLogTerm) return send(leader, refusal);

  // This message may be an old one, so entries are removed only where they conflict with it.
  const firstNew = entries.findIndex((entry, i) => log[prevLogIndex + 1 + i]?.term !== entry.term);
  if (firstNew >= 0) writeLog(prevLogIndex + 1 + firstNew, entries.slice(firstNew));
  const match = prevLogIndex + entries.length;
  commit(Math.min(leaderCommit, match));
  return send(leader, { type: "appended", success: true, match });
});

onPeer("appended", (follower, body) => {
  if (role !== "leader" || body.term !== term) return;
  if (body.success) {
    nextIndex.set(follower, Math.max(nextIndex.get(follower), body.match + 1));
    countCopy(follower, body.match);
  } else if (body.next < nextIndex.get(follower)) {
    nextIndex.set(follower, body.next);
    replicateTo(follower);
  }
});

/** Notes that a node has stored the leader's log up to `index`. */
function countCopy(id, index) {
  if (index <= matchIndex.get(id)) return;
  matchIndex.set(id, index);
  const highestFirst = [...matchIndex.values()].toSorted((a, b) => b - a);
  const onMajority = highestFirst[Math.floor(highestFirst.length / 2)];
  // An older term's entry can be overwritten even though a majority has it (section 5.4.2).
  if (log[onMajority].term === term) commit(onMajority);
}

function commit(index) {
  if (index <= commitIndex) return;
  commitIndex = index;
  report();
  while (lastApplied < commitIndex) {
    lastApplied += 1;
    const result = apply(log[lastApplied].command);
    if (waiting.has(lastApplied)) node.reply(waiting.get(lastApplied), result);
    waiting.delete(lastApplied);
  }
}

// The key-value store

const error = (code, text) => ({ type: "error", code, text });

function apply({ type, key, value, from, to }) {
  if (type !== "write" && !store.has(key)) return error(node.errors.keyDoesNotExist, "no such key");
  if (type === "read") return { type: "read_ok", value: store.get(key) };
  if (type === "cas" && store.get(key) !== from)
    return error(node.errors.preconditionFailed, "the key has another value");
  store.set(key, type === "cas" ? to : value);
  return { type: `${type}_ok` };
}

/** Reads go through the log too, because a leader may have been replaced without knowing it. */
function onRequest(request) {
  if (role !== "leader") {
    node.reply(request, error(node.errors.temporarilyUnavailable, "not the leader"));
    return;
  }
  const index = log.length;
  writeLog(index, [{ term, command: request.body }]);
  waiting.set(index, request);
  replicate();
  countCopy(node.nodeId(), index);
}

for (const type of ["read", "write", "cas"]) node.on(type, onRequest);

node.on("init", () => {
  report();
  resetElectionTimer();
});

node.main();

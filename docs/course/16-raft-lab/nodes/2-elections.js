// Raft's elections, without a log. The section number is that of the extended Raft paper.
const node = require("./node");

const HEARTBEAT_MS = 100;
const ELECTION_TIMEOUT_MS = 300;

let term = 0;
let votedFor = null;
let role = "follower";
let electionTimer;
let heartbeatTimer;
const store = new Map();
const votes = new Set();

const isMajority = (count) => count > node.nodeIds().length / 2;

/** Tells the lab this node's state. */
function report() {
  console.error(`raft-state ${JSON.stringify({ term, role })}`);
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
  for (const peer of node.peers()) send(peer, { type: "request_vote" });
  votes.clear();
  countVote(node.nodeId());
}

onPeer("request_vote", (candidate, body) => {
  const granted = body.term === term && (votedFor === null || votedFor === candidate);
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
  clearTimeout(electionTimer);
  heartbeatTimer = setInterval(replicate, HEARTBEAT_MS);
  replicate();
}

// Heartbeats

function replicate() {
  for (const peer of node.peers()) send(peer, { type: "append_entries" });
}

onPeer("append_entries", (leader, body) => {
  if (body.term < term) return send(leader, { type: "appended", success: false });
  if (role !== "follower") becomeFollower();
  resetElectionTimer();
  return send(leader, { type: "appended", success: true });
});

// So far only the reply's term matters, and onPeer has dealt with that.
onPeer("appended", () => {});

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

function onRequest(request) {
  if (role !== "leader") {
    node.reply(request, error(node.errors.temporarilyUnavailable, "not the leader"));
    return;
  }
  node.reply(request, apply(request.body));
}

for (const type of ["read", "write", "cas"]) node.on(type, onRequest);

node.on("init", () => {
  report();
  resetElectionTimer();
});

node.main();

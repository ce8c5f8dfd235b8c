// A Raft in the style of etcd's: a clock ticks, one function handles all messages, and each batch
// of changes is stored before the resulting messages are sent. It has pre-vote, a no-op, pipelining
// and ReadIndex, and a leader writes its own log while its appends are in flight.
const node = require("./node");

const TICK_MS = 50;
const HEARTBEAT_TICKS = 2;
const ELECTION_TICKS = 6;
const BATCH_ENTRIES = 4;

const hard = { term: 0, vote: null };
/** The entry with index i is at i - 1. */
const log = [];
const data = new Map();
let role = "follower";
let committed = 0;
let applied = 0;
let elapsed = 0;
let timeout = 0;
let ballots = new Map();
let progress = new Map();
let proposals = new Map();
/** Reads that wait for a round of heartbeats, and then for their index to be applied. */
let reads = [];
let round = 0;
/** What has changed since the last batch. */
/** @type {{ isHardDirty: boolean, from: number, messages: [string, object][] }} */
let ready = { isHardDirty: false, from: Infinity, messages: [] };

function report(from = log.length + 1) {
  const state = { term: hard.term, role, commit: committed, from, log: log.slice(from - 1) };
  console.error("raft-state", JSON.stringify(state));
}

function termAt(index) {
  return index === 0 ? 0 : log[index - 1]?.term;
}

function isQuorum(count) {
  return count >= Math.floor(node.nodeIds().length / 2) + 1;
}

function post(to, type, fields) {
  ready.messages.push([to, { type, term: hard.term, ...fields }]);
}

function store(from, entries) {
  log.length = from - 1;
  log.push(...entries);
  ready.from = Math.min(ready.from, from);
  report(from);
}

function isEarly([, body]) {
  return body.type === "app" || body.type === "beat";
}

async function flush() {
  const { isHardDirty, from, messages } = ready;
  const [term, last] = [hard.term, log.length];
  ready = { isHardDirty: false, from: Infinity, messages: [] };
  if (isHardDirty) node.disk.append({ hard });
  if (from <= last) node.disk.append({ from, entries: log.slice(from - 1) });
  for (const [to, body] of messages.filter(isEarly)) node.send(to, body);
  await node.disk.sync();
  for (const [to, body] of messages.filter((it) => !isEarly(it))) node.send(to, body);
  if (role === "leader" && hard.term === term) confirm(node.nodeId(), last);
}

function restore() {
  for (const record of node.disk.read()) {
    if (record.hard) Object.assign(hard, record.hard);
    else log.splice(record.from - 1, Infinity, ...record.entries);
  }
}

function become(next, term) {
  if (term !== hard.term) {
    hard.term = term;
    hard.vote = null;
    ready.isHardDirty = true;
  }
  role = next;
  elapsed = 0;
  timeout = ELECTION_TICKS * (1 + Math.random());
  ballots = new Map();
  proposals = new Map();
  reads = [];
  report();
}

function tick() {
  elapsed += 1;
  if (role !== "leader" && elapsed >= timeout) campaign("pre-candidate");
  else if (role === "leader" && elapsed >= HEARTBEAT_TICKS) beat();
  void flush();
}

function campaign(as) {
  const [isReal, term] = [as === "candidate", hard.term + 1];
  become(as, isReal ? term : hard.term);
  if (isReal) hard.vote = node.nodeId();
  const last = { term, index: log.length, logTerm: termAt(log.length) };
  for (const peer of node.peers()) post(peer, isReal ? "vote" : "pre_vote", last);
  tally(node.nodeId(), true);
}

function isUpToDate({ index, logTerm }) {
  const own = termAt(log.length);
  return logTerm === own ? index >= log.length : logTerm > own;
}

function onPreVote(from, m) {
  const granted = m.term > hard.term && isUpToDate(m);
  post(from, "pre_vote_resp", { granted, term: granted ? m.term : hard.term });
}

function onVote(from, m) {
  const granted = (hard.vote === null || hard.vote === from) && isUpToDate(m);
  if (granted) {
    hard.vote = from;
    ready.isHardDirty = true;
    elapsed = 0;
  }
  post(from, "vote_resp", { granted });
}

function tally(voter, granted) {
  ballots.set(voter, granted);
  if (!isQuorum([...ballots.values()].filter(Boolean).length)) return;
  if (role === "pre-candidate") campaign("candidate");
  else lead();
}

function lead() {
  become("leader", hard.term);
  progress = new Map();
  for (const id of node.nodeIds()) {
    if (!progress.has(id)) progress.set(id, { match: 0, next: log.length + 1, round: 0 });
  }
  propose({ type: "noop" });
}

function propose(command) {
  store(log.length + 1, [{ term: hard.term, command }]);
  for (const peer of node.peers()) sendAppend(peer);
}

function sendAppend(peer) {
  const follower = progress.get(peer);
  const index = follower.next - 1;
  const entries = log.slice(index, index + BATCH_ENTRIES);
  post(peer, "app", { index, logTerm: termAt(index), entries, commit: committed });
  follower.next += entries.length;
}

function beat() {
  elapsed = 0;
  round += 1;
  for (const peer of node.peers()) {
    post(peer, "beat", { round, commit: Math.min(committed, progress.get(peer).match) });
  }
  onBeatResponse(node.nodeId(), { round });
}

function onAppend(from, m) {
  if (termAt(m.index) !== m.logTerm) {
    post(from, "app_resp", { rejected: m.index, hint: Math.min(m.index - 1, committed) });
    return;
  }
  const kept = m.entries.findIndex((entry, i) => termAt(m.index + i + 1) !== entry.term);
  if (kept >= 0) store(m.index + kept + 1, m.entries.slice(kept));
  const index = m.index + m.entries.length;
  commitTo(Math.min(m.commit, index));
  post(from, "app_resp", { index });
}

function onAppendResponse(from, m) {
  const follower = progress.get(from);
  if (m.rejected === undefined) {
    const isNews = m.index > follower.match;
    confirm(from, m.index);
    if (isNews && follower.next <= log.length) sendAppend(from);
  } else if (m.rejected > follower.match && m.rejected < follower.next) {
    follower.next = Math.max(m.hint, follower.match) + 1;
    sendAppend(from);
  }
}

function confirm(id, index) {
  const follower = progress.get(id);
  follower.match = Math.max(follower.match, index);
  follower.next = Math.max(follower.next, index + 1);
  const copies = [...progress.values()].filter((it) => it.match >= index).length;
  if (isQuorum(copies) && termAt(index) === hard.term) commitTo(index);
}

function onBeatResponse(from, m) {
  const follower = progress.get(from);
  follower.round = Math.max(follower.round, m.round);
  if (from !== node.nodeId() && follower.match < log.length) sendAppend(from);
  serveReads();
}

function commitTo(index) {
  if (index <= committed) return;
  committed = index;
  report();
  while (applied < committed) applyNext();
  serveReads();
}

function applyNext() {
  applied += 1;
  const result = execute(log[applied - 1].command);
  const request = proposals.get(applied);
  if (request) node.reply(request, result);
}

function isConfirmed(read) {
  return isQuorum([...progress.values()].filter((it) => it.round >= read.round).length);
}

function serveReads() {
  if (termAt(committed) !== hard.term) return;
  for (const { request } of reads.filter(isConfirmed)) node.reply(request, execute(request.body));
  reads = reads.filter((read) => !isConfirmed(read));
}

function execute({ type, key, value, from, to }) {
  if (type === "noop") return {};
  if (type !== "write" && !data.has(key)) return { type: "error", code: 20 };
  if (type === "read") return { type: "read_ok", value: data.get(key) };
  if (type === "cas" && data.get(key) !== from) return { type: "error", code: 22 };
  data.set(key, type === "cas" ? to : value);
  return { type: `${type}_ok` };
}

function onClient(request) {
  if (role !== "leader") {
    node.reply(request, { type: "error", code: 11 });
  } else if (request.body.type === "read") {
    reads.push({ request, round: round + 1 });
    beat();
  } else {
    proposals.set(log.length + 1, request);
    propose(request.body);
  }
}

/** Applies the rules about terms, and returns whether the message is still to be handled. */
function admit(from, m) {
  if (m.type === "pre_vote" || (m.type === "pre_vote_resp" && m.granted)) return true;
  if (m.term > hard.term) become("follower", m.term);
  if (m.term < hard.term && (m.type === "app" || m.type === "beat")) post(from, "stale", {});
  return m.term === hard.term;
}

function step(from, m) {
  if (m.type === "app" || m.type === "beat") {
    if (role !== "follower") become("follower", m.term);
    elapsed = 0;
  }
  switch (m.type) {
    case "pre_vote":
      return onPreVote(from, m);
    case "vote":
      return onVote(from, m);
    case "pre_vote_resp":
      return role === "pre-candidate" && m.term === hard.term + 1 && tally(from, m.granted);
    case "vote_resp":
      return role === "candidate" && tally(from, m.granted);
    case "app":
      return onAppend(from, m);
    case "app_resp":
      return role === "leader" && onAppendResponse(from, m);
    case "beat":
      commitTo(m.commit);
      return post(from, "beat_resp", { round: m.round });
    case "beat_resp":
      return role === "leader" && onBeatResponse(from, m);
    default:
      return undefined;
  }
}

function onMessage(message) {
  const { src, body } = message;
  if (src.startsWith("c")) onClient(message);
  else if (admit(src, body)) step(src, body);
  void flush();
}

function start() {
  restore();
  report(1);
  become("follower", hard.term);
  setTimeout(() => setInterval(tick, TICK_MS), TICK_MS * Math.random());
}

const CLIENT_TYPES = ["read", "write", "cas"];
const REQUEST_TYPES = ["pre_vote", "vote", "app", "beat"];
const RESPONSE_TYPES = ["pre_vote_resp", "vote_resp", "app_resp", "beat_resp", "stale"];
for (const type of [...CLIENT_TYPES, ...REQUEST_TYPES, ...RESPONSE_TYPES]) node.on(type, onMessage);
node.on("init", start);
node.main();

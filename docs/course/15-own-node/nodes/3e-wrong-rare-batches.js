// A wrong answer: values wait too long for their batch.
const node = require("./node");

const BATCH_INTERVAL_MS = 1200;

const seen = new Set();
/** For each neighbour, the values that will go into its next batch. */
const outboxes = new Map();
node.show(() => ({ values: seen.size }));

function learn(message, source) {
  if (seen.has(message)) return;
  seen.add(message);
  for (const [peer, outbox] of outboxes) {
    if (peer !== source) outbox.push(message);
  }
}

function sendBatches() {
  for (const [peer, outbox] of outboxes) {
    if (outbox.length > 0) node.retryRPC(peer, { type: "batch", messages: outbox.splice(0) });
  }
}

node.on("init", () => {
  const [hub] = node.nodeIds();
  for (const peer of node.nodeId() === hub ? node.peers() : [hub]) outboxes.set(peer, []);
  setInterval(sendBatches, BATCH_INTERVAL_MS);
});

node.on("topology", (request) => node.reply(request, { type: "topology_ok" }));

node.on("broadcast", (request) => {
  learn(request.body.message, request.src);
  node.reply(request, { type: "broadcast_ok" });
});

node.on("batch", (request) => {
  for (const message of request.body.messages) learn(message, request.src);
  node.reply(request, { type: "batch_ok" });
});

node.on("read", (request) => node.reply(request, { type: "read_ok", messages: [...seen] }));

node.main();

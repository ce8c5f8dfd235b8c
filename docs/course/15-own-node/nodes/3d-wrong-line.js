// A wrong answer: a line needs few messages, but up to 24 hops.
const node = require("./node");

const seen = new Set();
let neighbours = [];
node.show(() => ({ values: seen.size, neighbours }));

node.on("topology", (request) => {
  neighbours = node.peers().filter((id) => Math.abs(id.slice(1) - node.nodeId().slice(1)) === 1);
  node.reply(request, { type: "topology_ok" });
});

node.on("broadcast", (request) => {
  const { message } = request.body;
  node.reply(request, { type: "broadcast_ok" });
  // Passing on only new values keeps them from going round in circles.
  if (seen.has(message)) return;
  seen.add(message);
  for (const peer of neighbours) {
    // This repeats the request until the peer acknowledges it.
    if (peer !== request.src) node.retryRPC(peer, { type: "broadcast", message });
  }
});

node.on("read", (request) => node.reply(request, { type: "read_ok", messages: [...seen] }));

node.main();

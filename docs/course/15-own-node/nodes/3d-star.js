const node = require("./node");

const seen = new Set();
let neighbours = [];
node.show(() => ({ values: seen.size, neighbours }));

node.on("topology", (request) => {
  // A star replaces the suggested grid, so any two nodes are at most two hops apart.
  const [hub] = node.nodeIds();
  neighbours = node.nodeId() === hub ? node.peers() : [hub];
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

// A wrong answer: the partition outlasts a single retry.
const node = require("./node");

const seen = new Set();
let neighbours = [];
node.show(() => ({ values: seen.size, neighbours }));

node.on("topology", (request) => {
  neighbours = request.body.topology[node.nodeId()];
  node.reply(request, { type: "topology_ok" });
});

node.on("broadcast", (request) => {
  const { message } = request.body;
  node.reply(request, { type: "broadcast_ok" });
  // Passing on only new values keeps them from going round in circles.
  if (seen.has(message)) return;
  seen.add(message);
  for (const peer of neighbours) {
    const body = { type: "broadcast", message };
    if (peer !== request.src) node.rpc(peer, body).catch(() => node.send(peer, body));
  }
});

node.on("read", (request) => node.reply(request, { type: "read_ok", messages: [...seen] }));

node.main();

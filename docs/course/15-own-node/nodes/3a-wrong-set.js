// A wrong answer: JSON has no sets.
const node = require("./node");

const seen = new Set();
node.show(() => ({ values: seen.size }));

node.on("topology", (request) => node.reply(request, { type: "topology_ok" }));

node.on("broadcast", (request) => {
  seen.add(request.body.message);
  node.reply(request, { type: "broadcast_ok" });
});

node.on("read", (request) => node.reply(request, { type: "read_ok", messages: seen }));

node.main();

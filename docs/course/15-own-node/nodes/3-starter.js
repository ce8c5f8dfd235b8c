const node = require("./node");

node.on("topology", (request) => node.reply(request, { type: "topology_ok" }));

node.on("broadcast", (request) => {
  // TODO: Remember request.body.message.
  node.reply(request, { type: "broadcast_ok" });
});

node.on("read", (request) => {
  // TODO: Return every value that this node knows.
  node.reply(request, { type: "read_ok", messages: [] });
});

node.main();

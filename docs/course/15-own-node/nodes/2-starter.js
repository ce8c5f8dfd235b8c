const node = require("./node");

node.on("generate", (request) => {
  // TODO: Return an ID that no node has returned before.
  node.reply(request, { type: "generate_ok", id: 1 });
});

node.main();

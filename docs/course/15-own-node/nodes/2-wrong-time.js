// A wrong answer: a node can get two requests in one millisecond.
const node = require("./node");

node.on("generate", (request) => {
  node.reply(request, { type: "generate_ok", id: `${node.nodeId()}-${Date.now()}` });
});

node.main();

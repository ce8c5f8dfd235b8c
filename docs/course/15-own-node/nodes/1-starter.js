const node = require("./node");

node.on("echo", (request) => {
  console.error("received", request.body);
  // TODO: Send back the text that the client sent.
  node.reply(request, { type: "echo_ok", echo: "Is anybody there?" });
});

node.main();

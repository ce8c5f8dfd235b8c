// A wrong answer: the reply has the request's type.
const node = require("./node");

node.on("echo", (request) => {
  node.reply(request, { type: "echo", echo: request.body.echo });
});

node.main();

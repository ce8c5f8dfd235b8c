// A wrong answer: every node counts from 1.
const node = require("./node");

let count = 0;
node.show(() => ({ count }));

node.on("generate", (request) => {
  count += 1;
  node.reply(request, { type: "generate_ok", id: count });
});

node.main();

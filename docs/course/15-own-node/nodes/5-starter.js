const node = require("./node");

node.on("send", (request) => {
  // TODO: Append request.body.msg to the log request.body.key, and return its offset.
  node.reply(request, { type: "send_ok", offset: 0 });
});

node.on("poll", (request) => {
  // TODO: For each key in request.body.offsets, return [offset, message] pairs from that offset on.
  node.reply(request, { type: "poll_ok", msgs: {} });
});

node.on("commit_offsets", (request) => {
  // TODO: Remember request.body.offsets.
  node.reply(request, { type: "commit_offsets_ok" });
});

node.on("list_committed_offsets", (request) => {
  // TODO: Return the committed offset of each key in request.body.keys that has one.
  node.reply(request, { type: "list_committed_offsets_ok", offsets: {} });
});

node.main();

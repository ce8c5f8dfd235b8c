// A key-value store on one server.
const node = require("./node");

const store = new Map();

const error = (code, text) => ({ type: "error", code, text });

/** Carries out one command, and returns the body of its reply. */
function apply(command) {
  if (command.type === "write") {
    store.set(command.key, command.value);
    return { type: "write_ok" };
  }
  // TODO: Handle "read" and "cas". For now, both claim that the key is missing.
  return error(node.errors.keyDoesNotExist, "no such key");
}

function onRequest(request) {
  node.reply(request, apply(request.body));
}

for (const type of ["read", "write", "cas"]) node.on(type, onRequest);

node.main();

// A key-value store on one server.
const node = require("./node");

const store = new Map();

const error = (code, text) => ({ type: "error", code, text });

function apply({ type, key, value, from, to }) {
  if (type !== "write" && !store.has(key)) return error(node.errors.keyDoesNotExist, "no such key");
  if (type === "read") return { type: "read_ok", value: store.get(key) };
  if (type === "cas" && store.get(key) !== from)
    return error(node.errors.preconditionFailed, "the key has another value");
  store.set(key, type === "cas" ? to : value);
  return { type: `${type}_ok` };
}

function onRequest(request) {
  node.reply(request, apply(request.body));
}

for (const type of ["read", "write", "cas"]) node.on(type, onRequest);

node.main();

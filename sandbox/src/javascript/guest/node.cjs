// A library for nodes that speak Maelstrom's protocol: one JSON message on each line of standard
// input and output. The sandbox provides it as `require("./node")`. To run a program under Node.js,
// save this file beside it as node.js.
"use strict";

const readline = require("node:readline");

const RPC_TIMEOUT_MS = 1000;
const RETRY_PAUSE_MS = 100;

/** Maelstrom's error codes. After `timeout` and `crash` the operation may or may not have happened. */
const errors = Object.freeze({
  timeout: 0,
  nodeNotFound: 1,
  notSupported: 10,
  temporarilyUnavailable: 11,
  malformedRequest: 12,
  crash: 13,
  abort: 14,
  keyDoesNotExist: 20,
  keyAlreadyExists: 21,
  preconditionFailed: 22,
  txnConflict: 30,
});

/** An error with one of Maelstrom's codes. A handler throws it to send an error reply. */
class RPCError extends Error {
  name = "RPCError";

  constructor(code, text = `error ${code}`) {
    super(text);
    this.code = code;
    this.text = text;
  }
}

const handlers = new Map();
/** For each request that is waiting for its reply, the function that takes the reply's body. */
const waiting = new Map();
let ownId;
let allIds = [];
let lastMsgId = 0;
let started = false;

const newMsgId = () => (lastMsgId += 1);
const sleep = (delayMs) => new Promise((resolve) => setTimeout(resolve, delayMs));

/** Sends a message and expects no reply. */
function send(dest, body) {
  if (ownId === undefined)
    throw new Error('A node cannot send before it has received "init". Use node.on("init", ...).');
  if (typeof dest !== "string")
    throw new TypeError(`The destination must be a name such as "n1", but it is ${String(dest)}.`);
  process.stdout.write(`${JSON.stringify({ src: ownId, dest, body })}\n`);
}

/** Answers a request. A message without a `msg_id` expects no reply, and gets none. */
function reply(request, body) {
  const msgId = request.body.msg_id;
  if (msgId !== undefined) send(request.src, { ...body, in_reply_to: msgId });
}

/** Sends a request. Resolves to the body of the reply, or rejects with an `RPCError`. */
function rpc(dest, body, { timeout = RPC_TIMEOUT_MS } = {}) {
  const msgId = newMsgId();
  send(dest, { ...body, msg_id: msgId });
  // The error is created now, so that its stack trace leads to the caller.
  const error = new RPCError(errors.timeout);
  return new Promise((resolve, reject) => {
    const finish = (answer) => {
      clearTimeout(timer);
      waiting.delete(msgId);
      if (answer.type !== "error") return resolve(answer);
      const { code, text = "no reason given" } = answer;
      const message = `"${body.type}" to ${dest} failed with code ${code}: ${text}`;
      return reject(Object.assign(error, { code, text, message }));
    };
    const expire = () =>
      finish({ type: "error", code: errors.timeout, text: `no reply within ${timeout} ms` });
    const timer = timeout === Infinity ? undefined : setTimeout(expire, timeout);
    waiting.set(msgId, finish);
  });
}

/** Repeats a request until it succeeds. The receiver may get it more than once. */
async function retryRPC(dest, body, options) {
  for (;;) {
    try {
      return await rpc(dest, body, options);
    } catch (error) {
      if (!(error instanceof RPCError)) throw error;
      if (error.code !== errors.timeout) await sleep(RETRY_PAUSE_MS);
    }
  }
}

/** A client of one of the key-value services. */
function kv(service, options) {
  const request = (body) => rpc(service, body, options);
  return {
    /** Reads a key. If it does not exist, the result is the fallback, or error 20 without one. */
    async read(key, ...fallback) {
      try {
        return (await request({ type: "read", key })).value;
      } catch (error) {
        if (error.code === errors.keyDoesNotExist && fallback.length > 0) return fallback[0];
        throw error;
      }
    },
    async write(key, value) {
      await request({ type: "write", key, value });
    },
    /** Compare-and-set. Resolves to false if the key holds something other than `from`. */
    async cas(key, from, to, { create = false } = {}) {
      try {
        await request({ type: "cas", key, from, to, create_if_not_exists: create });
        return true;
      } catch (error) {
        if (error.code === errors.preconditionFailed) return false;
        throw error;
      }
    },
  };
}

/** Runs a handler. An error with a numeric code becomes the reply. Any other is a bug in the
 * program, and ends the node. */
function dispatch(request, handler) {
  const fail = (error) => {
    if (!Number.isInteger(error?.code)) throw error;
    reply(request, { type: "error", code: error.code, text: error.text ?? error.message });
  };
  try {
    const result = handler(request);
    if (result instanceof Promise) result.catch(fail);
  } catch (error) {
    fail(error);
  }
}

function initialize(request) {
  ownId = request.body.node_id;
  allIds = request.body.node_ids;
  // The reply does not wait for an asynchronous handler, which may well run forever.
  const result = handlers.get("init")?.(request);
  reply(request, { type: "init_ok" });
  return result;
}

function unsupported({ src, body }) {
  const text = `${ownId} has no handler for "${body.type}"`;
  console.error(`${text}, sent by ${src}.`);
  throw new RPCError(errors.notSupported, text);
}

function receive(line) {
  const message = JSON.parse(line);
  const { type, in_reply_to: inReplyTo } = message.body;
  if (inReplyTo !== undefined) waiting.get(inReplyTo)?.(message.body);
  else if (type === "init") void initialize(message);
  else dispatch(message, handlers.get(type) ?? unsupported);
}

/** Starts reading messages. */
function main() {
  if (!started) readline.createInterface({ input: process.stdin }).on("line", receive);
  started = true;
}

module.exports = {
  main,
  on: (type, handler) => void handlers.set(type, handler),
  nodeId: () => ownId,
  nodeIds: () => allIds,
  peers: () => allIds.filter((id) => id !== ownId),
  newMsgId,
  send,
  reply,
  rpc,
  retryRPC,
  sleep,
  errors,
  RPCError,
  kv,
  linKv: kv("lin-kv"),
  seqKv: kv("seq-kv"),
  lwwKv: kv("lww-kv"),
  // Outside the sandbox there is no inspector, and a node that restarts has lost everything.
  show: globalThis.show ?? (() => {}),
  disk: globalThis.disk ?? { read: () => [], append() {}, sync: () => Promise.resolve() },
};

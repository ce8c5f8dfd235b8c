// A node for the tests of `maelstrom test`. It answers requests from its own memory. Its first
// argument selects a bug.

import { spawn } from "node:child_process";
import { writeSync } from "node:fs";
import { connect } from "node:net";
import { createInterface } from "node:readline";

const [mode = "", port = ""] = process.argv.slice(2);

/**
 * Writes the whole text, even if the pipe is full.
 * @param {number} file
 * @param {string | Buffer} text
 */
function write(file, text) {
  for (let rest = Buffer.from(text); rest.length > 0;) {
    try {
      rest = rest.subarray(writeSync(file, rest));
    } catch (error) {
      if (!String(error).includes("EAGAIN")) throw error;
    }
  }
}

/** @param {number} file @param {string} text */
function flood(file, text) {
  for (;;) write(file, text.repeat(1000));
}

/**
 * The bugs that the node can show on its first request.
 * @type {Record<string, () => void>}
 */
const MISTAKES = {
  exit: () => process.exit(7),
  text: () => write(1, "hello \u001b[2J\n"),
  indented: () => write(1, `${JSON.stringify({ src: name }, undefined, 2)}\n`),
  bytes: () => write(1, Buffer.from([0x7b, 0xff, 0x0a])),
  endless: () => flood(1, "x"),
  "flood-out": () => flood(1, "\n"),
  "flood-log": () => flood(2, "again\n"),
};

// The test learns that a process has died when its connection closes.
if (port) {
  connect(Number(port), "127.0.0.1");
  if (mode !== "child") {
    const options = { detached: mode === "detach", stdio: /** @type {const} */ ("ignore") };
    spawn(process.execPath, [import.meta.filename, "child", port], options);
  }
}

/** @type {Record<number, number[]>} */
const lists = {};
/** @type {number[]} */
const values = [];
let total = 0;
let count = 0;
let name = "";

/** @param {[string, number, number]} step */
function transact([action, key, value]) {
  if (action === "append") (lists[key] ??= []).push(value);
  return [action, key, action === "append" ? value : (lists[key]?.slice() ?? null)];
}

createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, body } = JSON.parse(line);
  /** @param {object} fields */
  const reply = (fields) => {
    const answer = { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields };
    const ending = mode === "no-newline" && body.type !== "init" ? "" : "\n";
    write(1, JSON.stringify({ src: name, dest: src, body: answer }) + ending);
  };
  if (body.type === "init") {
    name = body.node_id;
    write(2, `${name} is \u0007ready\n`);
    if (mode !== "silent") reply({});
    return;
  }
  MISTAKES[mode]?.();
  if (body.type === "echo") reply({ echo: body.echo });
  else if (body.type === "generate") reply({ id: [mode === "same-ids" ? "" : name, count++] });
  else if (body.type === "txn") reply({ txn: body.txn.map(transact) });
  else if (body.type === "read")
    reply({ messages: values, value: mode === "counter" ? total : values });
  else {
    if (body.type !== "topology") values.push(body.message ?? body.element);
    total += body.delta ?? 0;
    reply({});
  }
});

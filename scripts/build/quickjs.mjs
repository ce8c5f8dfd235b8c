// Writes web/generated/quickjs.wasm: the QuickJS of the package `quickjs-wasi`, with counters for
// work, stack and memory. QuickJS's own limits are not enough: its built-in functions never look at
// the interrupt hook, and its errors for stack and memory can be caught. The command embeds a copy
// from sandbox/quickjs/.
//
// Binaryen prints the module with one instruction on each line. The counters are added to that text,
// and Binaryen parses and validates the result. Each counter is an exported global that counts
// down. When one goes below zero the module traps, and the host reads them to learn which it was.
//
// The version of `quickjs-wasi` and a hash of the result are part of the digest of every run with a
// JavaScript node. So upgrading that package would change the digests that users have pinned.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fresh, stamp } from "../lib/stamp.mjs";

const SOURCE = "node_modules/quickjs-wasi/quickjs.wasm";
const MODULE = "web/generated/quickjs.wasm";
const FOLDER = "web/generated/quickjs";
const VERSION = `${FOLDER}/version.json`;
const CRATE_FOLDER = "sandbox/quickjs";
const COUNTERS = ["work_left", "stack_left", "pages_left"];
/** What a call takes on the host's stack besides its parameters and locals, in words. */
const FRAME_WORDS = 12;

/** Subtracts from a counter, and traps if it is used up.
 * @param {string} counter @param {string} amount */
const take = (counter, amount) =>
  `(global.set $${counter} (i32.sub (global.get $${counter}) ${amount}))
   (if (i32.lt_s (global.get $${counter}) (i32.const 0)) (then (unreachable)))`;

const ONE_UNIT = take("work_left", "(i32.const 1)");

/** A bulk operation costs one unit for every 16 bytes. @param {string} name */
const countedBulk = (name) =>
  `(func $counted_${name} (param i32 i32 i32)
     ${take("work_left", "(i32.shr_u (local.get 2) (i32.const 4))")}
     (memory.${name} (local.get 0) (local.get 1) (local.get 2)))`;

const ADDITIONS = [
  ...COUNTERS.map((name) => `(global $${name} (export "${name}") (mut i32) (i32.const 0))`),
  countedBulk("copy"),
  countedBulk("fill"),
  `(func $counted_grow (param i32) (result i32)
     ${take("pages_left", "(local.get 0)")}
     (memory.grow (local.get 0)))`,
].join("\n");

/**
 * Adds the counters to one function. Every loop iteration costs one unit of work. So does entering a
 * function that calls others, which covers recursion without loops. Such a function also takes an
 * estimate of its frame from the stack counter, and gives it back when it returns.
 * @param {string} header @param {string} rest
 */
function countFunction(header, rest) {
  const locals = rest.match(/^\(local \$.*\n/gm) ?? [];
  const body = rest
    .slice(locals.join("").length)
    .replaceAll(/^\(loop\b.*/gm, (loop) => `${loop} ${ONE_UNIT}`)
    .replaceAll(/^\(memory\.(copy|fill|grow)\b/gm, (_, name) => `(call $counted_${name}`);
  const start = `${header}\n${locals.join("")}`;
  if (!/^\(call(_indirect)? /m.test(rest)) return `${start}${body})`;
  const frame = `(i32.const ${FRAME_WORDS + locals.length + header.split("(param").length - 1})`;
  return `${start}${ONE_UNIT} ${take("stack_left", frame)}
    (block $return ${/\(result [^)]*\)/.exec(header)?.[0] ?? ""}
      ${body.replaceAll(/^\(return\b/gm, () => "(br $return")})
    (global.set $stack_left (i32.add (global.get $stack_left) ${frame})))`;
}

/** @param {Uint8Array} bytes */
async function addCounters(bytes) {
  const { default: binaryen } = await import("binaryen");
  const original = binaryen.readBinary(bytes);
  const features = original.getFeatures();
  const text = original.emitText();
  if (/^ *\((return_call|try|throw|memory\.init|table\.(copy|fill|grow|init))/m.test(text))
    throw new Error(`${SOURCE} uses an instruction that the counters do not cover`);
  let functions = 0;
  const counted = text.replaceAll(/^ (\(func .*)\n([^]*?)^ \)$/gm, (_, header, rest) => {
    functions += 1;
    return countFunction(header, rest.replaceAll(/^ +/gm, ""));
  });
  if (functions !== text.match(/^ *\(func /gm)?.length)
    throw new Error(`Binaryen printed a function of ${SOURCE} in an unexpected form`);
  const module = binaryen.parseText(`${counted.slice(0, counted.lastIndexOf(")"))}\n${ADDITIONS})`);
  module.setFeatures(features);
  if (!module.validate()) throw new Error("QuickJS is not a valid module with the counters added");
  return module.emitBinary();
}

const mark = stamp([SOURCE, "scripts/build/quickjs.mjs", "node_modules/binaryen/package.json"]);
if (!fresh(FOLDER, mark, [MODULE, VERSION])) {
  const bytes = await addCounters(readFileSync(SOURCE));
  const { version } = JSON.parse(readFileSync("node_modules/quickjs-wasi/package.json", "utf8"));
  const hash = createHash("sha256").update(bytes).digest("hex").slice(0, 8);
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(MODULE, bytes);
  writeFileSync(VERSION, JSON.stringify(`quickjs-wasi-${version}-${hash}`));
  writeFileSync(`${FOLDER}/.stamp`, mark);
}

// Cargo goes by modification times, so a file that is up to date must not be written again.
for (const source of [MODULE, VERSION, "node_modules/quickjs-wasi/LICENSE"]) {
  const [copy, bytes] = [join(CRATE_FOLDER, basename(source)), readFileSync(source)];
  if (!existsSync(copy) || !bytes.equals(readFileSync(copy))) writeFileSync(copy, bytes);
}

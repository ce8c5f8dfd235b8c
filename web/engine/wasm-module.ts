// Compiles a WebAssembly module from a server, from a `data:` address or, under Node, from a file.
// A built module is gzipped, because many hosts do not compress such large files.

import * as texts from "#texts";
import { assetAddress } from "../shared/addresses.js";

type Bytes = Uint8Array<ArrayBuffer>;

/** The first byte of a gzip file. That of a module is 0. */
const GZIP = 0x1f;

/** The module could not be downloaded; trying again may help. */
export class NotFetched extends Error {}

/** Compiles the module while it downloads, and reports how many of its bytes have arrived. */
export async function compileModule(
  url: string,
  received?: (bytes: number) => void,
): Promise<WebAssembly.Module> {
  if (typeof WebAssembly !== "object") throw new Error(texts.noWebAssembly);
  const local = moduleFromFile(url);
  if (local) return WebAssembly.compile(local);
  let bytes = 0;
  const counter = new TransformStream<Bytes, Bytes>({
    transform(chunk, out) {
      received?.((bytes += chunk.length));
      out.enqueue(chunk);
    },
  });
  try {
    const module = (await fetchModule(url)).pipeThrough(counter);
    const headers = { "content-type": "application/wasm" };
    return await WebAssembly.compileStreaming(new Response(module, { headers }));
  } catch (error: unknown) {
    // A broken connection is a TypeError, before or during the download.
    throw error instanceof TypeError ? new NotFetched(error.message, { cause: error }) : error;
  }
}

/** The bytes of a module. Some hosts have the browser inflate a `.gz` file, and others do not. */
export async function fetchModule(url: string): Promise<ReadableStream<Bytes>> {
  // A page's content security policy may forbid fetching a `data:` address.
  const response = url.startsWith("data:")
    ? new Response(decoded(url))
    : await fetch(assetAddress(url), { credentials: "same-origin" });
  if (!response.ok || !response.body) throw new NotFetched(texts.engineNotFetched(response.status));
  const [start, whole] = response.body.tee();
  const reader = start.getReader();
  const { value } = await reader.read();
  // It settles only when the other branch has ended.
  reader.cancel().catch(() => undefined);
  return value?.[0] === GZIP ? whole.pipeThrough(new DecompressionStream("gzip")) : whole;
}

/** Reads a module at once under Node, which cannot fetch a `file:` address. */
export function moduleFromFile(url: string): Bytes | undefined {
  const process: NodeProcess | undefined = Reflect.get(globalThis, "process");
  if (!/^(?:file|data):/.test(url) || !process?.getBuiltinModule) return undefined;
  const bytes = url.startsWith("data:")
    ? decoded(url)
    : process.getBuiltinModule("node:fs").readFileSync(new URL(url));
  return bytes[0] === GZIP ? process.getBuiltinModule("node:zlib").gunzipSync(bytes) : bytes;
}

const decoded = (dataUrl: string): Bytes =>
  Uint8Array.fromBase64(dataUrl.slice(dataUrl.indexOf(",") + 1));

/** The part of Node's `process` that is used here. */
interface NodeProcess {
  getBuiltinModule?: {
    (name: "node:fs"): { readFileSync(url: URL): Bytes };
    (name: "node:zlib"): { gunzipSync(bytes: Bytes): Bytes };
  };
}

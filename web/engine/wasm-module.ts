// Compiles a WebAssembly module from a server, from a `data:` address or, under Node, from a file.

import * as texts from "#texts";

const WASM_TYPE = "application/wasm";

/** The module could not be downloaded; trying again may help. */
export class NotFetched extends Error {}

/** Compiles the module while it downloads, and reports how many of its bytes have arrived. */
export async function compileModule(
  url: string,
  received?: (bytes: number) => void,
): Promise<WebAssembly.Module> {
  if (typeof WebAssembly !== "object") throw new Error(texts.noWebAssembly);
  const local = moduleWithoutNetwork(url);
  if (local) {
    // A run saved as one HTML file holds its engine gzipped.
    const isGzipped = url.startsWith("data:application/gzip");
    return WebAssembly.compile(isGzipped ? await gunzip(local) : local);
  }
  try {
    // The dev server gives a relative URL, which a host page would resolve against its own origin.
    const address = import.meta.env.DEV ? new URL(url, import.meta.url) : url;
    const response = await fetch(address, { credentials: "same-origin" });
    if (!response.ok) throw new NotFetched(texts.engineNotFetched(response.status));
    // A broken download is reported below.
    if (received) countBytes(response.clone(), received).catch(() => undefined);
    // Streaming compilation insists on the right type, which not every static server sends.
    if (response.headers.get("content-type") === WASM_TYPE)
      return await WebAssembly.compileStreaming(response);
    return await WebAssembly.compile(await response.arrayBuffer());
  } catch (error: unknown) {
    // `fetch` reports a broken connection as a TypeError, before or during the download.
    throw error instanceof TypeError ? new NotFetched(error.message, { cause: error }) : error;
  }
}

async function countBytes({ body }: Response, received: (bytes: number) => void): Promise<void> {
  const reader = body?.getReader();
  for (let bytes = 0; ;) {
    const chunk = await reader?.read();
    if (chunk?.value === undefined) return;
    bytes += chunk.value.length;
    received(bytes);
  }
}

/**
 * Reads a `data:` or `file:` URL without `fetch`, because a page's content security policy may
 * forbid fetching the first, and Node cannot fetch the second.
 */
export function moduleWithoutNetwork(url: string): Uint8Array<ArrayBuffer> | undefined {
  if (url.startsWith("data:")) {
    const binary = atob(url.slice(url.indexOf(",") + 1));
    const bytes = new Uint8Array(binary.length);
    for (let index = 0; index < bytes.length; index += 1) bytes[index] = binary.charCodeAt(index);
    return bytes;
  }
  if (!url.startsWith("file:")) return undefined;
  const process: NodeProcess | undefined = Reflect.get(globalThis, "process");
  return process?.getBuiltinModule("node:fs").readFileSync(new URL(url));
}

function gunzip(bytes: Uint8Array<ArrayBuffer>): Promise<ArrayBuffer> {
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(stream).arrayBuffer();
}

/** The part of Node's `process` that is used here. */
interface NodeProcess {
  getBuiltinModule(name: "node:fs"): { readFileSync(url: URL): Uint8Array<ArrayBuffer> };
}

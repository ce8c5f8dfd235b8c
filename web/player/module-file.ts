// A module of an engine where no network is needed or there. Plug-ins of documentation tools load it
// from here; not all of these tools can read what the loading on a page consists of.
import { merged } from "./streams.js";

/** A module that stands in the script itself, or beside it on a disk. No policy of a page and no
 * `fetch` of Node is in the way of these. */
export function moduleWithoutNetwork(url: string): Uint8Array<ArrayBuffer> | undefined {
  if (url.startsWith("data:")) {
    const binary = atob(url.slice(url.indexOf(",") + 1));
    return Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
  }
  if (!url.startsWith("file:")) return undefined;
  const process: NodeProcess | undefined = Reflect.get(globalThis, "process");
  return process?.getBuiltinModule("node:fs").readFileSync(new URL(url));
}

/** A module as it is compiled. The build packs the one that loads before play, tighter than servers
 * do it, and who saves a run as one file packs the engine. */
export async function unpacked(url: string, response: Response): Promise<Response> {
  if (/\.wasm$|^data:application\/wasm/.test(url)) return response;
  const file = new Response(response.body?.pipeThrough(new DecompressionStream("gzip")));
  const module = merged(await file.arrayBuffer());
  return new Response(module, { headers: { "content-type": "application/wasm" } });
}

/** What is needed of Node, where this runs without a page. */
interface NodeProcess {
  getBuiltinModule(name: "node:fs"): { readFileSync(url: URL): Uint8Array<ArrayBuffer> };
}

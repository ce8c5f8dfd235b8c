// Recordings and histories that were opened stay in this browser, the latest few, so that a reload and the way
// back find them again. Nothing leaves the browser. Without its cache they are not kept.

const CACHE = "recordings";
const MOST = 4;

/** Keeps a recording; under which address, or nothing where this browser keeps none. */
export async function keepRecording(file: File): Promise<string | undefined> {
  try {
    const cache = await caches.open(CACHE);
    const address = `recording/${Date.now()}/${encodeURIComponent(file.name)}`;
    await cache.put(address, new Response(file));
    const older = (await cache.keys()).slice(0, -MOST);
    await Promise.all(older.map((request) => cache.delete(request)));
    return address;
  } catch {
    // No room, or a page that may keep nothing: then a reload begins anew.
    return undefined;
  }
}

/** The recording that was kept under an address, if it still is. */
export async function keptRecording(address: string): Promise<File | undefined> {
  try {
    const answer = await (await caches.open(CACHE)).match(address);
    const name = decodeURIComponent(address.split("/").at(-1) ?? "");
    return answer && new File([await answer.blob()], name);
  } catch {
    return undefined;
  }
}

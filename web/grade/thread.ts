// The replay worker as a thread of Node, so that an endless answer can be stopped as in the page.

import { once } from "node:events";
import { parentPort, Worker } from "node:worker_threads";
import { respond } from "../site/answers/respond.js";
import type { Reply, Request } from "../site/answers/respond.js";
import type { Client } from "../site/answers/replayer.js";

/** The thread runs the same file as the command. */
export async function startThread(engine: Request): Promise<Client> {
  const worker = new Worker(new URL(import.meta.url));
  const client: Client = {
    async ask(request) {
      worker.postMessage(request, []);
      const [{ done, failed } = {}]: Reply[] = await once(worker, "message");
      if (done === undefined) throw new Error(failed);
      return done;
    },
    dismiss: () => void worker.terminate(),
  };
  await client.ask(engine).catch((error: unknown) => {
    client.dismiss();
    throw error;
  });
  return client;
}

export function serveReplays(): void {
  parentPort?.on("message", (request: Request) => {
    void respond(request).then((reply) => parentPort?.postMessage(reply, []));
  });
}

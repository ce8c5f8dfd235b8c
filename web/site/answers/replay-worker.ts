// The worker that replays answers, and diagnoses attempts.

import { respond } from "./respond.js";
import type { Request } from "./respond.js";

addEventListener("message", (event: MessageEvent<Request>) => {
  void respond(event.data).then((reply) => postMessage(reply));
});

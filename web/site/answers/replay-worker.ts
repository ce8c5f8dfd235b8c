// The worker that replays answers. Each request brings the compiled engine that it needs.

import { startBuild } from "../../engine/builds.js";
import type { Build, BuildName } from "../../engine/builds.js";
import { Refused, reportPanicsOf } from "../../engine/guard.js";
import { replay } from "./replay.js";
import type { Answer, Replayed } from "./replay.js";

/** A request without an answer only starts the engine. */
export interface Request {
  readonly build: BuildName;
  readonly module: WebAssembly.Module;
  readonly answer?: Answer;
}

export interface Response {
  readonly replayed?: Replayed;
  /** The first error in the scenario. */
  readonly refusal?: string;
}

const builds = new Map<BuildName, Build>();

addEventListener("message", (event: MessageEvent<Request>) => {
  void handle(event.data).then(
    (done) => postMessage({ done }),
    (error: unknown) => postMessage({ failed: error instanceof Error ? error.message : "" }),
  );
});

async function handle({ build: name, module, answer }: Request): Promise<Response> {
  const build = builds.get(name) ?? (await startBuild(name, module));
  builds.set(name, build);
  reportPanicsOf(build);
  try {
    return answer ? { replayed: replay(build.Engine, answer) } : {};
  } catch (error: unknown) {
    if (error instanceof Refused) return { refusal: error.message };
    throw error;
  }
}

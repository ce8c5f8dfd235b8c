// Wraps calls into the engine so that a broken run cannot break the page. Anything that the engine
// throws is converted to one of two error classes.

import * as texts from "#texts";
import type { Build } from "./builds.js";
import type { Diagnostic } from "./interface.js";

/** The scenario is invalid. The current run is unchanged. */
export class Refused extends Error {
  readonly diagnostics: readonly Diagnostic[];

  constructor(diagnostics: readonly Diagnostic[]) {
    super(diagnostics[0]?.message ?? texts.scenarioNotParsed);
    this.diagnostics = diagnostics;
  }
}

/** The engine itself failed, for a reason other than an invalid scenario. */
export class Stopped extends Error {}

const running = new Set<Build>();

/** Call this when a build has started, so that its panics are reported with their message. */
export function reportPanicsOf(build: Build): void {
  running.add(build);
}

function panicMessage(): string | undefined {
  return [...running].map((build) => build.take_panic_message()).find(Boolean);
}

/** Calls into the engine; whatever it throws becomes `Refused` or `Stopped`. */
export function guarded<T>(call: () => T): T {
  try {
    return call();
  } catch (error: unknown) {
    if (isDiagnostics(error)) throw new Refused(error);
    // A panic reaches JavaScript as a trap; the engine has kept its message.
    if (error instanceof WebAssembly.RuntimeError)
      throw new Stopped(texts.engineFault(panicMessage() ?? error.message));
    // Any other error already carries a readable message.
    throw new Stopped(error instanceof Error ? error.message : String(error));
  }
}

function isDiagnostics(error: unknown): error is Diagnostic[] {
  return (
    Array.isArray(error) &&
    error.every(
      (entry: unknown) => typeof entry === "object" && entry !== null && "message" in entry,
    )
  );
}

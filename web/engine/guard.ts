// Calls into the engine so that a broken run does not break the page: whatever the engine throws
// becomes one of two errors.

import * as texts from "#texts";
import type { Build } from "./builds.js";
import type { Diagnostic } from "./interface.js";

/** The text could not be played; the run that was there is unchanged. */
export class Refused extends Error {
  readonly diagnostics: readonly Diagnostic[];

  constructor(diagnostics: readonly Diagnostic[]) {
    super(diagnostics[0]?.message ?? texts.scenarioNotParsed);
    this.diagnostics = diagnostics;
  }
}

/** The engine itself failed: a fault of ours, never of the text. */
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
    // Or it says in a sentence what it cannot do.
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

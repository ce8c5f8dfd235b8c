// Replays a scenario in a separate engine to compute digests, leaving the displayed run alone. The
// self-test compares them. Share links carry a few intermediate digests, so that a page whose run
// differs can report when it diverged.

import type { EngineClass } from "./interface.js";

/** A link carries this many digests, evenly spaced up to its time. */
const STEPS = 8;
/** The number of hex digits kept of each digest. */
const DIGITS = 4;

/** The digests of a fresh run at these times, in order. */
function digestsAt(engineClass: EngineClass, text: string, instants: readonly number[]): string[] {
  const engine = new engineClass(text);
  try {
    return instants.map((instant) => {
      engine.seek(instant);
      return engine.digest();
    });
  } finally {
    engine.free();
  }
}

/** The digest of a fresh run at an instant. */
export function digestAt(engineClass: EngineClass, text: string, timeUs: number): string {
  return digestsAt(engineClass, text, [timeUs])[0] ?? "";
}

/** The digest of a fresh run at its end. */
export function digestAtEnd(engineClass: EngineClass, text: string): string {
  const engine = new engineClass(text);
  const end = engine.length();
  engine.free();
  return digestAt(engineClass, text, end);
}

function instantsOf(timeUs: number): number[] {
  return Array.from({ length: STEPS }, (_, k) => Math.floor((timeUs * (k + 1)) / STEPS));
}

/** The intermediate digests up to a time, shortened and concatenated. */
export function digestsOnTheWay(engineClass: EngineClass, text: string, timeUs: number): string {
  const digests = digestsAt(engineClass, text, instantsOf(timeUs));
  return digests.map((digest) => digest.slice(0, DIGITS)).join("");
}

/** The interval in which the run diverges from a link's digests, or undefined if they match. */
export function firstDifference(
  engineClass: EngineClass,
  text: string,
  timeUs: number,
  linkDigests: string,
): { sameUs: number; differsUs: number } | undefined {
  if (linkDigests.length !== STEPS * DIGITS) return undefined;
  const here = digestsOnTheWay(engineClass, text, timeUs);
  const differs = instantsOf(timeUs).findIndex(
    (_, k) =>
      here.slice(k * DIGITS, (k + 1) * DIGITS) !== linkDigests.slice(k * DIGITS, (k + 1) * DIGITS),
  );
  if (differs < 0) return undefined;
  const instants = [0, ...instantsOf(timeUs)];
  return { sameUs: instants[differs] ?? 0, differsUs: instants[differs + 1] ?? timeUs };
}

// Which protocols are worth comparing, judged only by what they declare.

import type { ProtocolEntry } from "../../../engine/interface.js";
import { noteIn } from "../../../shared/scenario-source.js";

type Declared = Pick<ProtocolEntry, "operations" | "checks"> & { readonly name?: string };

/** The simulator's own checks, which say nothing about the problem that a protocol solves. */
const GENERIC_CHECKS = ["Assertions", "Linearizable"];

const shared = (a: readonly string[], b: readonly string[]): string[] =>
  a.filter((item) => b.includes(item));

/** A design has its own parts, so no other protocol can run its scenario. */
const isDesign = ({ name }: Declared): boolean => name === "system";

/** They have two client operations in common, such as `put` and `get`, or the only one of either. */
function haveSameInterface(a: Declared, b: Declared): boolean {
  const fewest = Math.min(a.operations.length, b.operations.length);
  return fewest > 0 && shared(a.operations, b.operations).length >= Math.min(fewest, 2);
}

/** They share half of their checks. Protocols without clients have few, so there one is enough. */
function solveSameProblem(a: Declared, b: Declared): boolean {
  const own = ({ checks }: Declared): string[] =>
    checks.filter((check) => !GENERIC_CHECKS.includes(check));
  const common = shared(own(a), own(b)).length;
  if (a.operations.length + b.operations.length === 0) return common > 0;
  return common > 0 && 2 * common >= Math.max(own(a).length, own(b).length);
}

/** The protocols to compare with `own`, those with the most operations in common first. Each also
 * offers every operation that the scenario uses, given by name. */
export function comparable<P extends Declared>(own: P, all: readonly P[], used: string[]): P[] {
  const needed = own.operations.filter((it) => used.includes(it.split(" ", 1)[0] ?? ""));
  const closeness = (other: P): number => shared(own.operations, other.operations).length;
  return all
    .filter((other) => other !== own && needed.every((it) => other.operations.includes(it)))
    .filter((other) => !isDesign(own) && !isDesign(other))
    .filter((other) => haveSameInterface(own, other) || solveSameProblem(own, other))
    .toSorted((a, b) => closeness(b) - closeness(a));
}

/** The protocols that a scenario's `# compare:` comment names, in its order. */
export function featuredIn(scenario: string): string[] {
  const names =
    scenario
      .split("\n")
      .map((line) => noteIn(line, "compare"))
      .find(Boolean) ?? "";
  return [...new Set(names.toLowerCase().split(/[\s,]+/))].filter(Boolean);
}

/** Splits the comparable protocols into those that are featured, and the rest. */
export function featuredFirst<P extends { readonly name: string }>(
  others: readonly P[],
  featured: readonly string[],
): { first: P[]; rest: P[] } {
  const first = featured.flatMap((wanted) => others.filter(({ name }) => name === wanted));
  return { first, rest: others.filter((other) => !first.includes(other)) };
}

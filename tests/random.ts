// The source of random numbers for every test, so that `--new-seeds` and `--first-seed` affect them
// all.

const given = process.env["HAPPENS_BEFORE_FIRST_SEED"] ?? "0";
if (!/^\d{1,15}$/.test(given))
  throw new Error(`HAPPENS_BEFORE_FIRST_SEED must be a whole number, but it is "${given}".`);

/** A test that uses this seed has it in its name. */
export const FIRST_SEED = Number(given);

/** Returns a function that draws whole numbers below a limit of up to 2^31, the same ones for the same
 * seed. */
export function dice(seed: number): (limit: number) => number {
  let state = BigInt(seed) + 1n;
  return (limit) => {
    // Knuth's 64-bit linear congruential generator. Its low bits are poor, so they are dropped.
    state = BigInt.asUintN(64, state * 6_364_136_223_846_793_005n + 1_442_695_040_888_963_407n);
    return Number((state >> 33n) % BigInt(limit));
  };
}

// Chooses the cases of a large fixed set that one run of the long suite plays.

/** `npm run test:all -- --every-case` sets this variable. */
export const playsEveryCase = process.env["HAPPENS_BEFORE_EVERY_CASE"] !== undefined;

/** The same as `nightly_share` in rust/test_seeds.rs. */
const SHARE = playsEveryCase ? 1 : 4;
const FIRST_SEED = Number(process.env["HAPPENS_BEFORE_FIRST_SEED"] ?? 0);

/** Every fourth case. The first seed, which changes every night, decides where they begin.
 * @template T @param {readonly T[]} cases @returns {T[]} */
export const tonights = (cases) => cases.filter((_, index) => (index + FIRST_SEED) % SHARE === 0);

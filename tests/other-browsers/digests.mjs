// The page replays every scenario of the catalogue to its pinned digest.
import { CATALOGUE, PINNED_DIGESTS } from "../../scripts/lib/engine.mjs";
import { runTests, SITE } from "./open.mjs";

/** How far a scenario without an `end` line is played. */
const HORIZON_US = 10_000_000;

/** When a scenario ends, in virtual µs. @param {string} text */
function endOf(text) {
  const [, number, unit] = /^end ([\d.]+)(us|ms|s)\b/m.exec(text) ?? [];
  if (number === undefined) return HORIZON_US;
  return Math.round(Number(number) * (unit === "s" ? 1_000_000 : unit === "ms" ? 1_000 : 1));
}

await runTests({
  async catalogue(visitor) {
    // One visit plays them all, because each new one would compile the engines again.
    await visitor.open(SITE);
    for (const { name, text } of CATALOGUE) {
      const digest = PINNED_DIGESTS.get(name) ?? "none";
      await visitor.expectDigest(name, { text, timeUs: endOf(text), digest });
      // Each wrong digest takes a whole timeout.
      if (visitor.failures >= 10) throw new Error("Too many digests are wrong to go on.");
    }
  },
});

// The page replays every scenario of the catalogue to its pinned digest.
import { CATALOGUE, loadEngine, PINNED_DIGESTS } from "../../scripts/lib/engine.mjs";
import { runTests, SITE } from "./open.mjs";

const Engine = await loadEngine();

await runTests({
  async catalogue(visitor) {
    // One visit plays them all, because each new one would compile the engines again.
    await visitor.open(SITE);
    for (const { name, text } of CATALOGUE) {
      const digest = PINNED_DIGESTS.get(name) ?? "none";
      await visitor.expectDigest(name, { text, timeUs: new Engine(text).length(), digest });
      // Each wrong digest takes a whole timeout.
      if (visitor.failures >= 10) throw new Error("Too many digests are wrong to go on.");
    }
  },
});

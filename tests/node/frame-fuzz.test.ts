// Random messages to the embedded frame.
import { expect, test } from "vitest";
import { CHANNEL, readCommand } from "../../web/frame/protocol.js";
import { dice, FIRST_SEED } from "../random.js";

test(`a random message gives a valid command or none, seed ${FIRST_SEED}`, () => {
  const below = dice(FIRST_SEED);
  const pick = (all: readonly unknown[]): unknown => all[below(all.length)];
  const scraps = ["play", "pause", "seek", "theme", "dark", "", "<img onerror=alert(1)>", 5e5, -3];
  const more = [NaN, null, true, [], {}, 2n, Symbol("x"), CHANNEL, "\u0000", new Date(0)];
  let accepted = 0;
  for (let k = 0; k < 50_000; k += 1) {
    const data: Record<string, unknown> = { channel: below(3) > 0 ? CHANNEL : pick(more) };
    for (const name of ["type", "time", "theme", "channel2"])
      if (below(4) > 0) data[name] = pick([...scraps, ...more]);
    const command = readCommand(data);
    if (command === undefined) continue;
    accepted += 1;
    expect(JSON.stringify(command)).toMatch(
      /^\{"type":"(play"|pause"|seek","time":500000|theme","theme":"dark")\}$/,
    );
  }
  expect(accepted).toBeGreaterThan(1000);
});

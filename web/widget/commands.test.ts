import { expect, test } from "vitest";
import { Commands } from "./commands.js";
import type { Need } from "./commands.js";

/** A player without a run, an instant or the whole engine. */
function player() {
  const has = new Set<Need>();
  const whole: (() => void)[] = [];
  const done: string[] = [];
  const commands = new Commands({
    isReady: (need) => has.has(need === "run" ? "run" : "instant"),
    whenWhole: (command) => void whole.push(command),
  });
  const ask = (name: string, need?: Need) => commands.add(() => void done.push(name), need);
  const gets = (need: Need) => {
    has.add(need);
    if (need === "engine") for (const command of whole.splice(0)) command();
    else commands.goOn();
    return done.join(" ");
  };
  return { commands, ask, gets };
}

test("none overtakes one that waits", () => {
  const { ask, gets } = player();
  ask("seek");
  ask("step", "instant");
  ask("apply", "engine");
  ask("play");
  expect(gets("run")).toBe("seek");
  expect(gets("instant")).toBe("seek step");
  expect(gets("engine")).toBe("seek step apply play");
});

test("what is dropped is not done when the engine comes, and holds nothing up", () => {
  const { commands, ask, gets } = player();
  gets("run");
  gets("instant");
  ask("apply", "engine");
  ask("seek");
  commands.drop();
  ask("play");
  expect(gets("engine")).toBe("play");
});

test("what a command sets off comes behind it, and one that throws is over", () => {
  const { commands, ask, gets } = player();
  gets("run");
  commands.add(() => {
    ask("pause");
    expect(gets("run")).toBe("");
  });
  expect(() => commands.add(() => JSON.parse(""))).toThrow(SyntaxError);
  ask("play");
  expect(gets("run")).toBe("pause play");
});

test("without the engine, what needs none is done all the same", () => {
  const { commands, ask, gets } = player();
  gets("run");
  gets("instant");
  ask("apply", "engine");
  ask("pause");
  ask("step back", "engine");
  commands.goOnWithoutEngine();
  expect(gets("engine")).toBe("pause");
});

// npm and pip hide the output of a build. This tells the user's terminal directly how far it is.
import { constants, openSync, writeSync } from "node:fs";

/** @typedef {import("./stages.mjs").Stage} Stage */

const REMINDER_MS = 30_000;

/** The terminal that started this process, unless it sees the output anyway or there is none. */
function hiddenTerminal() {
  if (process.stdout.isTTY) return undefined;
  try {
    return openSync(process.platform === "win32" ? "\\\\.\\CON" : "/dev/tty", constants.O_WRONLY);
  } catch {
    return undefined;
  }
}

/** The same stages. Each announces itself, and again while it lasts.
 * @param {Stage[]} stages @returns {Stage[]} */
export function withProgress(stages) {
  const terminal = hiddenTerminal();
  if (terminal === undefined) return stages;
  const began = performance.now();
  return stages.map((stage, index) => {
    const report = () => {
      const seconds = Math.round((performance.now() - began) / 1000);
      const clock = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
      const step = `step ${index + 1} of ${stages.length}: ${stage.name}`;
      writeSync(terminal, `\rBuilding happens-before, ${clock}, ${step}\n`);
    };
    const run = async () => {
      report();
      const reminder = setInterval(report, REMINDER_MS);
      try {
        await stage.run();
      } finally {
        clearInterval(reminder);
      }
    };
    return { ...stage, run };
  });
}

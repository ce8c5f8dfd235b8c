// Typical use from a TypeScript project, which must compile in strict mode.
import { HappensBefore, Run, ScenarioError, type CheckView } from "happens-before";

const tag = document.querySelector("happens-before");
if (tag) {
  const known: HappensBefore = tag;
  known.scenario = "protocol raft\n";
  known.addEventListener("verdict", ({ detail }) => console.log(detail.check, detail.status));
  known.addEventListener("click", () => known.play());
  const time: number = known.time;
  known.seek(time + 1000);
}

export async function violated(text: string): Promise<readonly CheckView[]> {
  try {
    const run = await Run.from(text);
    for (const { kind, node } of run.events()) if (kind === "fault") console.log(node?.length);
    while (run.advance() === "violated") console.log(run.violation?.statement);
    return run.verdicts.filter(({ state }) => state === "violated");
  } catch (error: unknown) {
    if (error instanceof ScenarioError) console.error(error.line, error.diagnostics[0]?.hint);
    throw error;
  }
}

// Shows the progress and the result of a test of the Raft lab.

import * as texts from "#texts";
import { css, html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { Sweep } from "./sweep.js";

/** `action` follows the result. The counts are outside the live region, which would read out each. */
export function statusTemplate(
  sweep: Sweep | undefined,
  hasPassedBefore: boolean,
  action: unknown,
): TemplateResult {
  const hasPassed = sweep?.hasPassed ?? hasPassedBefore;
  const outcome = hasPassed ? "passed" : sweep?.failure?.is_violation ? "failed" : "";
  const untested = hasPassedBefore ? [texts.labPassedThisCode, ""] : ["", texts.labUntested];
  const [heading, detail] = sweep ? wordsOf(sweep) : untested;
  return html`<div class="lab-status" data-outcome=${outcome}>
    <div role="status"><strong>${heading}</strong> ${detail} ${action}</div>
    ${sweep && !sweep.isOver ? progressTemplate(sweep) : nothing}
  </div>`;
}

function wordsOf(sweep: Sweep): [heading: string, detail: string] {
  const { failure, isOver, problem, seeds, seedsPassed, smallest } = sweep;
  if (failure && !failure.is_violation) {
    // The run's own verdict follows, and has the rest of the reason and the hint.
    const reason = failure.reason.replace(/\. .*/s, "");
    return [texts.labSeedInDoubt(failure.seed), texts.labDoubt(reason)];
  }
  if (failure) {
    const shown =
      smallest === undefined ? texts.labRunIsWhole(failure.reason) : texts.labRunIsShrunk;
    return [texts.labSeedFails(failure.seed), isOver ? shown : texts.labShrinks];
  }
  if (sweep.hasPassed) return [texts.labPasses(seeds), sweep.caveats?.join(" ") ?? ""];
  if (problem !== undefined) return [texts.labCannotTest, problem];
  return isOver ? [texts.labStopped, texts.labUnjudged(seedsPassed)] : [texts.labTests, ""];
}

function progressTemplate({ failure, candidates, seeds, seedsPassed }: Sweep): TemplateResult {
  if (failure) return html`<label><progress></progress>${texts.labCandidates(candidates)}</label>`;
  return html`<label>
    <progress max=${seeds || 1} value=${seedsPassed}></progress>
    ${seeds === 0 ? texts.labStarts : texts.labProgress(seedsPassed, seeds)}
  </label>`;
}

export const labStyles = css`
  .lab-status {
    display: grid;
    gap: 4px;
    color: var(--hb-ink-2);
    font-size: 13px;
    line-height: 20px;
    overflow-wrap: anywhere;
  }
  .lab-status strong {
    color: var(--hb-ink);
  }
  .lab-status[data-outcome="passed"] strong {
    color: var(--hb-good);
  }
  .lab-status[data-outcome="failed"] strong {
    color: var(--hb-bad);
  }
  .lab-status label {
    display: flex;
    align-items: center;
    gap: 10px;
    font-variant-numeric: tabular-nums;
  }
  .lab-status progress {
    flex: 1;
    min-width: 0;
    accent-color: var(--hb-ink);
  }
  .task .lab-task {
    display: grid;
    grid-column: 2;
    gap: 8px;
    margin-block: 6px;
  }
  .lab-task .button {
    justify-self: start;
  }
`;

// "No leader for 1.2 s": when a protocol that has leaders has been without one for long, the page
// says so and leads to the reasons.

import * as texts from "#texts";
import { html } from "lit";
import type { TemplateResult } from "lit";
import { spanText } from "../../shared/format.js";
import { isLeading } from "../timeline/lanes.js";
import type { LaneSpan } from "../timeline/lanes.js";
import type { CurrentRun } from "../current-run.js";
import type { Dialogs } from "../dialogs/dialogs.js";
import type { Drawings } from "../stage/drawings.js";

export interface LeaderlessDeps {
  readonly run: CurrentRun;
  readonly drawings: Drawings;
  readonly dialogs: Dialogs;
}

/** So many flights of a message are long: an election takes half of them. */
const LONG_FLIGHTS = 20;

/** Since when none of these lanes leads, virtual µs; nothing while one does. */
export function leaderlessSince(
  lanes: readonly (readonly LaneSpan[])[],
  nowUs: number,
): number | undefined {
  let since = 0;
  for (const spans of lanes) {
    const last = spans.findLastIndex((span) => span.time <= nowUs && isLeading(span));
    if (last < 0) continue;
    const until = spans[last + 1]?.time ?? Infinity;
    if (until > nowUs) return undefined;
    since = Math.max(since, until);
  }
  return since;
}

/** What is to be said, with the way to why it is so; nothing while all is well. */
export function leaderlessTemplate(deps: LeaderlessDeps): TemplateResult | undefined {
  const { clock, session, view } = deps.run;
  const { timeline } = deps.drawings;
  if (clock === undefined || timeline === undefined || view === undefined) return undefined;
  if (session === undefined || session.recorded) return undefined;
  const since = leaderlessSince(timeline.lanes.slice(0, view.description.servers), clock.now);
  const spanUs = clock.now - (since ?? clock.now);
  if (spanUs < LONG_FLIGHTS * view.description.median_flight) return undefined;
  // The protocol's own word for who leads, if anybody can.
  const states = session.read((engine) => engine.declaration())?.states;
  const leader = states?.find(({ family }) => family === "Leads")?.name;
  if (leader === undefined) return undefined;
  // Where nobody is missed while none leads, nothing is asked.
  const asked = session.read((engine) => engine.why_not()) ?? [];
  if (!asked.some(({ question }) => question.endsWith(` ${leader}?`))) return undefined;
  return html`<button class="link" @click=${() => deps.dialogs.open("why-not")}>
    ${texts.noLeaderFor(leader, spanText(rounded(spanUs)))}
  </button>`;
}

/** Down to one digit: what is read should not change while it is. */
function rounded(spanUs: number): number {
  const unit = 10 ** Math.floor(Math.log10(spanUs));
  return Math.floor(spanUs / unit) * unit;
}

// The verdict on a user's nodes at the current instant, and the test's figures.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { caveatsOf, stackOf, summaryOf, warningOf } from "../../../engine/builds.js";
import type { Quantiles, Summary, Violation } from "../../../engine/interface.js";
import * as icons from "../../../shared/icons.js";
import { STATUS_ICONS, summaryOf as summaryOfChecks } from "../../session/check-status.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { SidePanel } from "../../controls/side-panel.js";
import type { Shell } from "../../session/shell.js";

export interface VerdictDeps {
  readonly run: CurrentRun;
  readonly shell: Shell;
  readonly panel: SidePanel;
}

export function verdictTemplate(
  deps: VerdictDeps,
  goToLine: (line: number) => void,
): TemplateResult {
  const { session, view } = deps.run;
  if (session === undefined || view === undefined) return html``;
  const { violation, checks, ended } = view;
  const { limit } = session;
  const open = checks.find(({ status }) => status !== "holds" && status !== "not judged");
  const overall = summaryOfChecks(checks);
  let verdict: TemplateResult = html`<p class="valid">
    ${STATUS_ICONS[overall.status]}<strong
      >${overall.text === texts.allHold ? texts.everyCheckHolds : texts.noViolation(overall.text)}</strong
    >
  </p>`;
  if (violation) verdict = violationTemplate(deps, violation, goToLine);
  else if (open && !ended && limit === undefined) verdict = html`<p>${texts.pressRun}</p>`;
  else if (open || limit !== undefined) {
    const heading = open?.status === "violated" ? texts.testFails : texts.noVerdict;
    const why =
      limit === undefined ? `${open?.plain}: ${open?.detail}.` : texts.runStoppedAt(limit);
    verdict = html`<p>
      ${icons.unknown}<span><strong>${heading}</strong> ${why}</span>
    </p>`;
  }
  const warning = session.read(warningOf);
  const caveat = html`<p>${icons.unknown}<strong>${warning}</strong></p>`;
  if (warning && !violation) verdict = open ? html`${verdict}${caveat}` : caveat;
  const limits = violation || open ? [] : (session.read(caveatsOf) ?? []);
  if (limits.length > 0)
    verdict = html`${verdict}
      <p>${limits.join(" ")}</p>`;
  // In the Raft lab followers refuse requests, so a correct program has a low availability too.
  const summary =
    view.description.protocol.name === "raft-lab" ? undefined : session.read(summaryOf);
  return html`<div role="status">${verdict}</div>
    ${summary?.operations.started ? summaryTemplate(summary) : nothing}`;
}

const button = (label: string, press: () => void): TemplateResult =>
  html`<button class="plain link" @click=${press}>${label}</button>`;

/** The headline and the hint are above the picture, so they are repeated only if the panel covers it. */
function violationTemplate(
  { shell, panel, run }: VerdictDeps,
  { statement, summary = statement, failure, hint, blame }: Violation,
  goToLine: (line: number) => void,
): TemplateResult {
  const { line } = blame ?? {};
  const stack = line === undefined ? [] : (run.session?.read(stackOf) ?? []);
  const links = stack.map((own, depth) =>
    button((depth === 0 ? texts.goToCodeLine : texts.calledFromLine)(own), () => goToLine(own)),
  );
  const isBrief = shell.hasRoomForPanel && line === undefined && failure !== undefined;
  return html`<p class="invalid">
    ${icons.octagon}
    <span>
      <strong>${texts.testFails}</strong> ${isBrief ? `${failure}.` : hint ? summary : statement}
      ${links.length > 0 ? html`<span class="stack">${links}</span>` : nothing}
      ${shell.hasRoomForPanel ? nothing : button(texts.showHowItHappened, () => void panel.uncoverPicture())}
    </span>
  </p>`;
}

const milliseconds = (us: number): string => `${Number((us / 1000).toPrecision(3))}\u00a0ms`;

const spread = ({ median_us: median, p99_us: p99, max_us: max }: Quantiles): string =>
  texts.latencySpread(milliseconds(median), milliseconds(p99), milliseconds(max));

function summaryTemplate(summary: Summary): TemplateResult {
  const { started, ok } = summary.operations;
  const rows = [
    [
      texts.availabilityLabel,
      texts.availabilityOf(Math.floor((1000 * ok) / started) / 10, ok, started),
    ],
    [texts.messagesPerOperation, (summary.server_messages / started).toFixed(1)],
    [texts.replyLatency, summary.latency && spread(summary.latency)],
    [texts.stableLatency, summary.stable_latency && spread(summary.stable_latency)],
  ];
  return html`<dl>
    ${rows.map(([name, value]) =>
      value === undefined
        ? nothing
        : html`<dt>${name}</dt>
            <dd>${value}</dd>`,
    )}
  </dl>`;
}

// The CAP table: what the first partition costs each protocol, on each of its sides.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { PartitionReport } from "../../../engine/interface.js";
import { millisecondsText } from "../../../shared/quantities.js";

export interface Partitioned {
  readonly title: string;
  readonly partition: PartitionReport | undefined;
}

const time = (us: number | undefined): string => (us === undefined ? "–" : millisecondsText(us));

function sideCells(report: PartitionReport | undefined, place: number): TemplateResult {
  const side = report?.sides[place];
  const share = side?.requests ? `${Math.round((100 * side.answered) / side.requests)}%` : "–";
  return html`<td>${share}</td>
    <td>${side?.stale_reads ?? "–"}</td>
    <td>${side && report?.is_healed ? side.lost_writes : "–"}</td>`;
}

/** The first run decides which sides there are. Without a partition there is no table. */
export function partitionTable(runs: readonly Partitioned[]): TemplateResult | typeof nothing {
  const sides = runs[0]?.partition?.sides;
  if (sides === undefined) return nothing;
  const row = ({ title, partition }: Partitioned): TemplateResult =>
    html`<tr>
      <th scope="row">${title}</th>
      ${sides.map((_, place) => sideCells(partition, place))}
      <td>${time(partition?.converged_us)}</td>
      <td>${time(partition?.latency_us)}</td>
    </tr>`;
  return html`<h3>${texts.duringThePartition}</h3>
    <p>${texts.partitionTableHelp}</p>
    <div class="costs-box" tabindex="0" role="region" aria-label=${texts.duringThePartition}>
      <table class="costs partition-costs">
        <thead>
          <tr>
            <td rowspan="2"></td>
            ${sides.map(({ servers }) => html`<th scope="colgroup" colspan="3">${texts.sideWith(servers)}</th>`)}
            <th scope="col" rowspan="2">${texts.timeToConverge}</th>
            <th scope="col" rowspan="2">${texts.latencyBefore}</th>
          </tr>
          <tr>
            ${sides.flatMap(() => texts.sideColumns.map((name) => html`<th scope="col">${name}</th>`))}
          </tr>
        </thead>
        <tbody>
          ${runs.map(row)}
        </tbody>
      </table>
    </div>`;
}

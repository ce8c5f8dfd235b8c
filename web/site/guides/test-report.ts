// The panel beside a test that `happens-before maelstrom serve` shows: its verdicts, figures and
// plots, and the other tests in the store.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { Guide } from "../../player/session/guide.js";
import type { HappensBefore } from "../../player/element/player.js";
import * as icons from "../../shared/icons.js";
import * as texts from "../../texts/pages.js";
import { adopt } from "../../shared/sheets.js";
import type { Visit } from "../common/visit.js";
import { failureTimeUs } from "../../engine/failure-time.js";
import { SERVED, servedFile, servedUrl } from "../common/served-file.js";
import STYLE from "./test-report.css?inline";

/** Real processes often run without latency, for which the usual pace would be far too slow. */
const PACE_US = 200_000;
/** How many tests are listed before the rest is folded away. */
const LISTED = 8;
const WHOLE = "recording.jsonl";
const SHRUNK = "shrunk.jsonl";

type Status = keyof typeof texts.testVerdicts;

/** A test in `store/tests.json`. `cli/src/systems/maelstrom/serve.rs` writes it. */
interface StoredTest {
  /** `store/WORKLOAD/TIME` */
  readonly folder: string;
  /** The file that the page opens. */
  readonly opens: string;
  readonly files: readonly string[];
  readonly status: Status;
}

/** A test's `report.json`. */
interface Report {
  readonly test: string;
  readonly checks: readonly { name: string; status: string; detail: string }[];
  readonly figures: readonly { name: string; value: string }[];
  readonly warnings: readonly string[];
}

const ICONS: Record<string, unknown> = {
  holds: icons.tick,
  violated: icons.octagon,
  unknown: icons.unknown,
};

/** `name` is a file in a test's folder. A failed test opens at its failure. */
export async function testVisit(lab: HappensBefore, name: string): Promise<Visit> {
  const [file, list] = await Promise.all([servedFile(name), servedFile("store/tests.json")]);
  const tests: StoredTest[] = JSON.parse(await list.text());
  const test = tests.find(({ folder }) => name.startsWith(`${folder}/`));
  if (test === undefined) throw new Error(texts.noSuchTest(name));
  // Older releases wrote no report.
  const report: Report | undefined = test.files.includes("report.json")
    ? JSON.parse(await (await servedFile(`${test.folder}/report.json`)).text())
    : undefined;
  const failureUs = await failureTimeUs(file);
  adopt(lab.root, STYLE);
  const guide: Guide = {
    label: texts.testTab,
    summary: texts.testVerdicts[test.status],
    opensPanel: true,
    next: undefined,
    content: () =>
      html`<div class="test-report">
        <p class="eyebrow">${report?.test ?? titleOf(test)}</p>
        <h2 class="guide-title ${test.status}">${texts.testVerdicts[test.status]}</h2>
        ${otherRunTemplate(test, name)} ${report ? checksTemplate(report) : nothing}
        ${
          failureUs === undefined
            ? nothing
            : html`<button class="button" @click=${() => showFailure(lab, failureUs)}>
                ${texts.goToFailure}
              </button>`
        }
        ${plotTemplate(test, "latency-raw.svg", texts.testLatency, texts.testLatencyPlot)}
        ${plotTemplate(test, "rate.svg", texts.testRate, texts.testRatePlot)}
        ${report ? figuresTemplate(report) : nothing} ${testsTemplate(tests, test)}
        ${filesTemplate(test)}
      </div>`,
  };
  const arrived = (): void => lab.showTab("guide");
  return { guide, scenario: file, opening: { timeUs: failureUs ?? 0, paceUs: PACE_US }, arrived };
}

/** The report is about the whole run, so it must say when the picture shows the shrunk one. */
function otherRunTemplate({ folder, files }: StoredTest, name: string): unknown {
  if (!files.includes(SHRUNK) || !files.includes(WHOLE)) return nothing;
  const isShrunk = name === `${folder}/${SHRUNK}`;
  return html`<p class="test-note">
    ${isShrunk ? texts.testShowsShrunkRun : nothing}
    <a href="#${SERVED}${encodeURIComponent(`${folder}/${isShrunk ? WHOLE : SHRUNK}`)}"
      >${isShrunk ? texts.watchWholeRun : texts.watchShrunkRun}</a
    >
  </p>`;
}

function showFailure(lab: HappensBefore, timeUs: number): void {
  lab.pause();
  lab.seek(timeUs);
  lab.uncoverPicture();
}

/** "broadcast, 2031-02-03 10:20:31 UTC" */
function titleOf({ folder }: StoredTest): string {
  const [, workload = "", time = ""] = folder.split("/");
  const readable = time.replace(
    /^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)\.\d+(.*)$/,
    "$1-$2-$3 $4:$5:$6 $7",
  );
  return `${workload}, ${readable.replace(/Z$/, "UTC")}`;
}

function checksTemplate({ checks, warnings }: Report): TemplateResult {
  // The checks that decided the verdict come first.
  const ordered = ["violated", "unknown", "holds"].flatMap((status) =>
    checks.filter((check) => check.status === status),
  );
  const unjudged = checks.filter((check) => !ordered.includes(check));
  return html`<ul class="test-checks">
      ${ordered.map(
        ({ name, status, detail }) =>
          html`<li class=${status}>
            ${ICONS[status]}
            <span
              ><strong>${name}: ${status}.</strong> ${texts.testCheckDetail(status, detail)}</span
            >
          </li>`,
      )}
    </ul>
    ${
      unjudged.length === 0
        ? nothing
        : html`<p class="test-note">
            ${texts.testChecksNotJudged(unjudged.map(({ name }) => name))}
          </p>`
    }
    ${warnings.map((warning) => html`<p class="test-note">${texts.testWarning(warning)}</p>`)}`;
}

function plotTemplate(test: StoredTest, file: string, title: string, about: string): unknown {
  if (!test.files.includes(file)) return nothing;
  return html`<section>
    <h3>${title}</h3>
    <img src=${servedUrl(`${test.folder}/${file}`)} alt=${about} />
  </section>`;
}

function figuresTemplate({ figures }: Report): TemplateResult {
  return html`<section>
    <h3>${texts.testFigures}</h3>
    <dl>
      ${figures.map(
        ({ name, value }) =>
          html`<dt>${name}</dt>
            <dd>${value}</dd>`,
      )}
    </dl>
  </section>`;
}

function testsTemplate(tests: readonly StoredTest[], current: StoredTest): TemplateResult {
  const list = (some: readonly StoredTest[]): TemplateResult =>
    html`<ul class="test-list">
      ${some.map(
        (test) =>
          html`<li class=${test.status}>
            ${ICONS[test.status]}
            <a
              href="#${SERVED}${encodeURIComponent(`${test.folder}/${test.opens}`)}"
              aria-current=${test === current ? "page" : "false"}
              >${titleOf(test)}</a
            >
            <span>${texts.testOutcomes[test.status]}</span>
          </li>`,
      )}
    </ul>`;
  const older = tests.slice(LISTED);
  return html`<section>
    <h3>${texts.allTests}</h3>
    ${list(tests.slice(0, LISTED))}
    ${
      older.length === 0
        ? nothing
        : html`<details ?open=${older.includes(current)}>
            <summary>${texts.olderTests(older.length)}</summary>
            ${list(older)}
          </details>`
    }
  </section>`;
}

function filesTemplate({ folder, files, opens }: StoredTest): TemplateResult {
  const link = (file: string): TemplateResult =>
    html`<li><a href=${servedUrl(`${folder}/${file}`)} target="_blank">${file}</a></li>`;
  return html`<section>
    <h3>${texts.testFiles}</h3>
    <ul class="chips">
      ${files.filter((file) => file !== opens).map(link)}
    </ul>
  </section>`;
}

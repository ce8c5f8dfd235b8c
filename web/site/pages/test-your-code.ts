// The ways to test one's own code or system, each with where to begin.

import { html } from "lit";
import type { TemplateResult } from "lit";
import { REPOSITORY } from "../../shared/addresses.js";
import * as texts from "../../texts/pages.js";
import * as siteTexts from "../../texts/site.js";
import type { Page } from "./page.js";
import { HISTORY, lessonAddress, OWN_NODE } from "../common/routes.js";
import { pageTemplate } from "./layout.js";
import "./routes.css";

export function createPage(): Page {
  return { title: siteTexts.testYourOwnCode, template: () => pageTemplate("ways", template()) };
}

function template(): TemplateResult {
  return html`<h1 tabindex="-1">${siteTexts.testYourOwnCode}</h1>
    <p class="lead">
      ${texts.testingIntroduction}
      <a href=${lessonAddress("random-faults")}>${texts.learnHowTestingWorks}</a>
    </p>
    <section>
      <h2>${texts.nodeWayHeading}</h2>
      <p>${texts.nodeWay}</p>
      <a class="button filled" href="#${OWN_NODE}">${texts.openTheEditor}</a>
    </section>
    <section>
      <h2>${texts.rustWayHeading}</h2>
      <p>${texts.rustWay}</p>
      ${commands(`cargo add --dev ${source("harness")} happens-before-test`, "cargo test")}
      ${manualTemplate("docs/guides/test-your-rust-code.md")}
    </section>
    <section>
      <h2>${texts.historyWayHeading}</h2>
      <p>${texts.historyWay}</p>
      <a class="button" href="#${HISTORY}">${texts.openTheChecker}</a>
    </section>
    <section>
      <h2>${texts.commandWayHeading}</h2>
      <p>${texts.commandWay}</p>
      ${commands(
        `cargo install --locked --profile quick ${source("cli")}${REPOSITORY ? " happens-before-cli" : ""}`,
        "happens-before maelstrom test -w broadcast --bin ./my-node",
      )}
      ${manualTemplate("docs/reference/bring-your-own-node.md")}
    </section>`;
}

/** Where cargo finds the crate in this folder of the repository. */
const source = (folder: string): string =>
  REPOSITORY ? `--git ${REPOSITORY}` : `--path PATH/TO/CLONE/${folder}`;

const commands = (...lines: string[]): TemplateResult =>
  html`<pre tabindex="0"><code>${lines.join("\n")}</code></pre>`;

function manualTemplate(file: string): TemplateResult {
  return REPOSITORY
    ? html`<a class="button" href="${REPOSITORY}/blob/HEAD/${file}">${texts.readTheManual}</a>`
    : html`<p class="dim">${texts.manualIsIn(file)}</p>`;
}

// The ways to test one's own code or system, each with where to begin.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { REPOSITORY } from "../../shared/addresses.js";
import * as texts from "../../texts/pages.js";
import * as siteTexts from "../../texts/site.js";
import type { Page } from "../pages.js";
import { HISTORY, lessonAddress, OWN_NODE } from "../routes.js";
import { pageTemplate } from "./layout.js";
import "./routes.css";

export function createPage(): Page {
  return { title: siteTexts.testYourOwnCode, template: () => pageTemplate("ways", template()) };
}

function template(): TemplateResult {
  const manual = "docs/virtual-time.md";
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
      <h2>${texts.historyWayHeading}</h2>
      <p>${texts.historyWay}</p>
      <a class="button" href="#${HISTORY}">${texts.openTheChecker}</a>
    </section>
    <section>
      <h2>${texts.commandWayHeading}</h2>
      <p>${texts.commandWay}</p>
      <pre
        tabindex="0"
      ><code>happens-before maelstrom test -w broadcast --bin ./my-node</code></pre>
      <p class="dim">${texts.manualIsIn(manual)}</p>
      ${REPOSITORY ? html`<a class="button" href="${REPOSITORY}/blob/HEAD/${manual}">${texts.readTheManual}</a>` : nothing}
    </section>`;
}

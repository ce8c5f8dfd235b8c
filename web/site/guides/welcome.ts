// The panel of the first screen. The poster in index.html has the same for a browser without the engine.

import { html } from "lit";
import type { Guide } from "../../player/guide.js";
import * as texts from "../../texts/site.js";
import { siteLinks } from "../footer.js";

export const welcome: Guide = {
  get label() {
    return texts.overviewTab;
  },
  get summary() {
    return texts.shortTagline;
  },
  get next() {
    return { title: texts.theCourse, href: "#course" };
  },
  get invitation() {
    return texts.welcomeInvitation;
  },
  get alternative() {
    return { title: texts.designYourOwnSystem, href: "#design" };
  },
  hasOwnNext: true,
  content: (goals) =>
    html`<h2 class="guide-title">${texts.welcomeHeading}</h2>
      <p class="guide-text">${texts.welcomeText}</p>
      ${goals.section()}
      <section>
        <h3>${texts.welcomeCourseHeading}</h3>
        <p class="guide-text">${texts.welcomeCourseText}</p>
        <p class="guide-tools">
          <a class="button filled" href="#course">${texts.startTheCourse}</a>
        </p>
      </section>
      <section>
        <ul class="guide-links">
          <li>
            <a href="#design">${texts.designYourOwnSystem}</a>
            <p>${texts.welcomeDesignText}</p>
          </li>
          <li>
            <a href="#scenarios">${texts.allScenarios}</a>
            <p>${texts.welcomeScenariosText}</p>
          </li>
          <li>
            <a href="#glossary">${texts.glossary}</a>
            <p>${texts.welcomeGlossaryText}</p>
          </li>
        </ul>
      </section>
      ${siteLinks()}`,
};

// One learner's tasks in some lessons: the result of each, what was changed, and a link to the run.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { guard } from "lit/directives/guard.js";
import { until } from "lit/directives/until.js";
import { packFragment } from "../../player/features/export/share.js";
import { asGivenSolution } from "../../player/scenario/tasks.js";
import * as texts from "../../texts/pages.js";
import { changesTemplate } from "../answers/changes.js";
import { stepName } from "../answers/origin.js";
import type { Itinerary } from "../course/itinerary.js";
import type { Lesson } from "../course/model.js";
import { scenarioOf } from "../course/proof.js";
import { gradedTasks } from "./gradebook.js";
import type { Entry, Learner } from "./gradebook.js";
import { statusTemplate } from "./table.js";
import type { Selection } from "./table.js";

export function detailsTemplate(
  { learner, column }: Selection,
  remove: () => void,
): TemplateResult {
  const { name, fileName, exported, unknown, entries } = learner;
  const { itinerary, lessons } = column;
  const isBegun = (lesson: Lesson): boolean =>
    gradedTasks(learner, { itinerary, lessons: [lesson] }).some(({ task }) => entries.has(task));
  const begun = lessons.filter(isBegun);
  const done = learner.record.lessonsDoneIn(itinerary, lessons);
  const others = column.lessons.length - begun.length;
  return html`<section class="learner" aria-labelledby="learner-heading">
    <h2 id="learner-heading" tabindex="-1"><bdi>${name || fileName}</bdi> · ${column.title}</h2>
    <p class="dim">
      <bdi>${fileName}</bdi>
      ${exported === "" ? nothing : texts.exportedAt(new Date(exported).toLocaleString())}
      <button class="text-button" @click=${remove}>${texts.removeLearner}</button>
    </p>
    <p>${texts.learnersLessonsDone(done, lessons.length)}</p>
    ${unknown > 0 ? html`<p>${texts.unknownTasks(unknown)}</p>` : nothing}
    ${begun.map((lesson) => lessonTemplate(learner, itinerary, lesson))}
    ${others > 0 ? html`<p class="dim">${texts.lessonsNotBegun(others)}</p>` : nothing}
  </section>`;
}

function lessonTemplate(learner: Learner, itinerary: Itinerary, lesson: Lesson): TemplateResult {
  return html`<h3>${lesson.title}</h3>
    <ul class="results">
      ${gradedTasks(learner, { itinerary, lessons: [lesson] }).map(({ task }) => {
        const entry = learner.entries.get(task);
        const status = entry?.grade.status;
        return html`<li>
          ${status ? statusTemplate(status, texts.statusNames[status]) : html`<span class="dim">${texts.notDone}</span>`}
          <div>
            <p>${task.goal}</p>
            ${entry ? guard([entry.grade], () => evidenceTemplate(entry)) : nothing}
          </div>
        </li>`;
      })}
    </ul>`;
}

function evidenceTemplate({ claim, grade }: Entry): TemplateResult | typeof nothing {
  const { lesson, step, task, proof } = claim;
  if (proof === undefined || grade.status === "waiting") return nothing;
  const scenario = scenarioOf(step.text, proof);
  const link = packFragment({
    text: proof.usedSolution ? asGivenSolution(scenario, task.goal) : scenario,
    timeUs: grade.reachedUs ?? 0,
    digest: "",
    origin: { step: stepName(lesson, step) },
  }).then((fragment) => html`<a href="#${fragment}" target="_blank">${texts.openTheRun}</a>`);
  return html`${grade.reason ? html`<p class=${grade.status === "earlier" || grade.status === "solution" ? "dim" : "problem"}>${grade.reason}</p>` : nothing}
    ${grade.caveats?.map((caveat) => html`<p>${caveat}</p>`)}
    ${grade.changes ? changesTemplate(grade.changes) : nothing}
    ${
      proof.program === undefined
        ? nothing
        : html`<details>
            <summary>${texts.learnersProgram}</summary>
            <pre tabindex="0">${proof.program}</pre>
          </details>`
    }
    <p class="run-link">${until(link, nothing)}</p>`;
}

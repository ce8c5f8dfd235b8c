// What a class has predicted: for each lesson, how many learners chose each answer at first.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as texts from "../../texts/pages.js";
import { predictionsOf } from "../course/keys.js";
import { plainText } from "../course/model.js";
import type { Lesson } from "../course/model.js";
import type { Learner } from "./gradebook.js";

/** The lessons that most learners got wrong come first. */
export function predictionsTemplate(
  learners: readonly Learner[],
  lessons: readonly Lesson[],
): TemplateResult | typeof nothing {
  const polls = lessons.flatMap((lesson) => {
    const answers = learners.flatMap(({ record }) => record.predicted(lesson) ?? []);
    return predictionsOf(lesson).flatMap((prediction) => {
      const chosen = answers.flatMap((it) => (it.prediction === prediction ? it.chosen : []));
      const right = chosen.filter((option) => option === prediction.answer).length;
      return chosen.length > 0 ? { lesson, prediction, chosen, right } : [];
    });
  });
  if (polls.length === 0) return nothing;
  const sorted = polls.toSorted((a, b) => a.right / a.chosen.length - b.right / b.chosen.length);
  return html`<section class="polls" aria-labelledby="polls-heading">
    <h3 id="polls-heading">${texts.predictionsHeading}</h3>
    <p class="dim">${texts.predictionsExplained}</p>
    ${sorted.map(
      ({ lesson, prediction, chosen, right }) =>
        html`<details>
          <summary>
            <strong>${lesson.title}</strong> · ${texts.predictedRight(right, chosen.length)}
          </summary>
          <p>${plainText(prediction.question)}</p>
          <ul>
            ${prediction.options.map((option, place) => {
              const count = chosen.filter((it) => it === place).length;
              return html`<li>
                <meter aria-hidden="true" max=${chosen.length} value=${count}></meter>
                <b>${count}</b>
                <span
                  >${option}${place === prediction.answer ? ` (${texts.rightAnswer})` : ""}</span
                >
              </li>`;
            })}
          </ul>
        </details>`,
    )}
  </section>`;
}

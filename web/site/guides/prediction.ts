// A lesson's own prediction, and one from an earlier lesson that the reader has missed.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as texts from "../../texts/pages.js";
import type { Lesson } from "../course/model.js";
import { progress } from "../course/progress.js";
import { noteAnswer } from "../course/review.js";
import type { Prose } from "./prose.js";
import { questionTemplate } from "./question.js";
import type { Recall } from "./sequence.js";

export function predictionTemplate(
  lesson: Lesson,
  prose: Prose,
  changed: () => void,
): TemplateResult | typeof nothing {
  if (lesson.prediction === undefined) return nothing;
  const { question, options, answer, explanation } = lesson.prediction;
  const choose = (place: number): void => {
    progress.answer(lesson, options[place] ?? "");
    noteAnswer(lesson, place, lesson.name);
    changed();
  };
  const chosen = progress.answerTo(lesson);
  return html`<div role="group" aria-label=${texts.predict}>
    <p class="stop-label">${texts.predict}</p>
    ${prose.template(question)}
    ${questionTemplate({ options, answer, chosen, choose }, prose.template(explanation))}
  </div>`;
}

export function recallTemplate(
  recall: Recall,
  during: Lesson,
  prose: Prose,
  changed: () => void,
): TemplateResult | typeof nothing {
  const { lesson, chosen } = recall;
  if (lesson.prediction === undefined) return nothing;
  const { question, options, answer, explanation } = lesson.prediction;
  const choose = (place: number): void => {
    recall.chosen = place;
    noteAnswer(lesson, place, during.name);
    changed();
  };
  const asked = { options, answer, chosen, choose, isRepeated: true };
  return html`<div role="group" aria-label=${texts.onceMore(lesson.title)}>
    <p class="stop-label">${texts.onceMore(lesson.title)}</p>
    ${prose.template(question)} ${questionTemplate(asked, prose.template(explanation))}
  </div>`;
}

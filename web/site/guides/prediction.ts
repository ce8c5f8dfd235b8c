// A lesson's prediction. The right answer and its explanation appear once the reader has chosen.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../shared/icons.js";
import * as texts from "../../texts/pages.js";
import type { Lesson } from "../course/model.js";
import { progress } from "../course/progress.js";
import type { Prose } from "./prose.js";

export function predictionTemplate(
  lesson: Lesson,
  prose: Prose,
  changed: () => void,
): TemplateResult | typeof nothing {
  if (lesson.prediction === undefined) return nothing;
  const { question, options, answer, explanation } = lesson.prediction;
  const chosen = progress.answerTo(lesson);
  const isAnswered = chosen >= 0;
  const optionTemplate = (option: string, place: number): TemplateResult => {
    const isRight = isAnswered && place === answer;
    const isWrong = place === chosen && !isRight;
    const choose = (): void => {
      if (!isAnswered) progress.answer(lesson, option);
      changed();
    };
    // A disabled button would lose the focus.
    return html`<button
      class="option ${isRight ? "done" : ""} ${isWrong ? "wrong" : ""}"
      aria-disabled=${isAnswered}
      @click=${choose}
    >
      <span class="task-mark">${isRight ? icons.tick : isWrong ? icons.close : nothing}</span>
      ${option}
      ${
        isRight || isWrong
          ? html`<span class="unseen">(${isRight ? texts.rightAnswer : texts.yourAnswer})</span>`
          : nothing
      }
    </button>`;
  };
  const verdict = chosen === answer ? texts.predictionRight : texts.predictionWrong;
  return html`<div role="group" aria-label=${texts.predict}>
    <p class="stop-label">${texts.predict}</p>
    ${prose.template(question)}
    <div class="options">${options.map(optionTemplate)}</div>
    <div aria-live="polite">
      ${
        isAnswered
          ? html`<p class="verdict">${verdict}</p>
              ${prose.template(explanation)}`
          : nothing
      }
    </div>
  </div>`;
}

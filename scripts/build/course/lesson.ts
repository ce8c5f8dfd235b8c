// Reads one lesson or challenge.
//
// The opening may have a moment, and a phone then shows it beside that instant of the first step.
// Paragraphs after a step's scenario are its closing text, and have no moments.

import { timeOf } from "../../../web/player/scenario/hints.js";
import { labStageOf } from "../../../web/player/scenario/tasks.js";
import { protocolIn } from "../../../web/shared/scenario-source.js";
import { plainText } from "../../../web/site/course/model.js";
import type { Lesson, Protocol } from "../../../web/site/course/model.js";
import { endingOf, isEnding } from "./ending.js";
import { predictionOf } from "./prediction.js";
import { sectionsOf, textOf } from "./source.js";
import { partsOf, stepOf } from "./step.js";
import type { StepContext } from "./step.js";

const WORDS_PER_MINUTE = 150;
const MINUTES_PER_TASK = 1.5;
const MINUTES_PER_LAB_STAGE = 45;

export function lessonOf(
  name: string,
  context: StepContext,
  protocols: readonly Protocol[],
): Lesson {
  const { source, prose, isChallenge } = context;
  if (source.title === "") source.report(1, 'a lesson begins with its title, as "# Title".');
  const { before, sections } = sectionsOf(source.blocks, "h2");
  for (const [place, { title, line }] of sections.entries())
    if (sections.findIndex((other) => other.title === title) < place)
      source.report(line, `there is already a section called "${title}".`);

  const body = prose.render(before);
  const moment = before[0]?.moment;
  const openingUs = moment === undefined ? undefined : timeOf(moment);
  if (moment !== undefined && openingUs === undefined)
    source.report(
      before[0]?.line ?? 1,
      `the moment "${moment}" is not a time such as 250ms or 1.5s.`,
    );
  const parts = sections.filter((it) => !isEnding(it)).map((it) => partsOf(it, source));
  const predictions = parts.flatMap(({ predict }, step) => (predict ? { predict, step } : []));
  for (const { predict } of predictions.slice(isChallenge ? 0 : 1))
    source.report(predict.line, "a lesson has only one prediction, and a challenge has none.");
  const [asked] = predictions;
  if (!asked && !isChallenge) source.report(1, 'one of the steps needs a "### Predict".');
  const steps = parts.map((step) => stepOf(step, context));
  const tasks = steps.flatMap((step) => step.tasks);
  if (tasks.length === 0)
    source.report(1, 'there is no task. Add a "##" step whose scenario has a goal line.');
  const read = [...before, ...parts.flatMap(({ passages, closing }) => [...passages, ...closing])];
  const ending = endingOf(sections, context);
  const texts = [
    ...read.map(({ tokens }) => textOf(tokens)),
    plainText([...ending.takeaway, ...ending.realSystems]),
  ];
  const words = texts.join(" ").split(/\s+/).length;
  const workMinutes = tasks.reduce(
    (sum, task) => sum + (labStageOf(task) ? MINUTES_PER_LAB_STAGE : MINUTES_PER_TASK),
    0,
  );
  const used = new Set(steps.map(({ text }) => protocolIn(text)));
  return {
    name,
    title: source.title,
    isChallenge,
    isOptional: source.isOptional,
    minutes: Math.ceil(words / WORDS_PER_MINUTE + workMinutes),
    body,
    ...(openingUs === undefined ? {} : { openingUs }),
    ...(asked ? { prediction: predictionOf(asked.predict, asked.step, context) } : {}),
    steps,
    ...ending,
    protocols: protocols.flatMap((it) =>
      used.has(it.name) ? { name: it.name, title: it.title } : [],
    ),
    terms: [...prose.terms],
  };
}

// Reads the sections that end a lesson, after its last step.
// A takeaway's second paragraph is set in lighter type, so the rule can lead and its conditions follow.
// A challenge hides its takeaway until the reader has solved it or skipped to its end.

import type { Ending } from "../../../web/site/course/model.js";
import type { Section } from "./source.js";
import type { StepContext } from "./step.js";

const HEADINGS: Readonly<Record<keyof Ending, string>> = {
  takeaway: "Takeaway",
  realSystems: "In real systems",
  readNext: "Read next",
  sources: "Sources",
};

export const isEnding = ({ title }: Section): boolean => Object.values(HEADINGS).includes(title);

const sectionCalled = (heading: string, sections: readonly Section[]): Section | undefined =>
  sections.find(({ title }) => title === heading);

/** `sections` are all those of the lesson. */
export function endingOf(sections: readonly Section[], context: StepContext): Ending {
  check(sections, context);
  const render = (heading: string): string[] =>
    context.prose.render(sectionCalled(heading, sections)?.blocks ?? []);
  return {
    takeaway: render(HEADINGS.takeaway),
    realSystems: render(HEADINGS.realSystems),
    readNext: render(HEADINGS.readNext),
    sources: render(HEADINGS.sources),
  };
}

function check(sections: readonly Section[], { source, isChallenge }: StepContext): void {
  const lastStep = sections.findLastIndex((section) => !isEnding(section));
  for (const { title, line } of sections.slice(0, lastStep + 1).filter(isEnding))
    source.report(line, `"## ${title}" belongs after the last step.`);

  const takeaway = sectionCalled(HEADINGS.takeaway, sections);
  if (!takeaway?.blocks.length)
    source.report(
      takeaway?.line ?? 1,
      `a lesson needs a "## ${HEADINGS.takeaway}" with the rule to remember.`,
    );

  const readNext = sectionCalled(HEADINGS.readNext, sections);
  if (isChallenge && !readNext) return;
  const tokens = readNext?.blocks.flatMap((block) => block.tokens) ?? [];
  if (tokens.filter(({ type }) => type === "list_item_open").length !== 1) {
    const remedy = `Put any others under "## ${HEADINGS.sources}".`;
    source.report(
      readNext?.line ?? 1,
      `a lesson needs a "## ${HEADINGS.readNext}" with a list of exactly one item. ${remedy}`,
    );
  }
}

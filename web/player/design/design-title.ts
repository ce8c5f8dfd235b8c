// Reads and writes the `scenario` line, which holds a design's name.

import * as texts from "#texts";
import { statementIn } from "../../shared/scenario-source.js";

const TITLE_LINE = /^[^\S\r\n]*scenario\b.*/m;

export function titleOf(text: string): string {
  const statement = statementIn(TITLE_LINE.exec(text)?.[0] ?? "");
  const title = /["“„](.*)["“”]/.exec(statement)?.[1] ?? "";
  return title.replaceAll(/\\(["\\])/g, "$1").trim() || texts.untitledDesign;
}

export function withTitle(text: string, title: string): string {
  const statement = `scenario "${title.replaceAll(/["\\]/g, "\\$&")}"`;
  if (!TITLE_LINE.test(text)) return `${statement}\n${text}`;
  return text.replace(
    TITLE_LINE,
    (line) => statement + line.slice(statementIn(line).trimEnd().length),
  );
}

/** Whether a text has been replaced as a whole: no edit changes both the title and another line. */
export function isAnotherDesign(before: string, after: string): boolean {
  const [rest, other] = [before, after].map((text) => text.replace(TITLE_LINE, "").trim());
  return titleOf(before) !== titleOf(after) && rest !== other;
}

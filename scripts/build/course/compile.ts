// Compiles a folder of chapters, in the format of docs/lessons.md, into the data that the site shows.

import { existsSync, readdirSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import type { Chapter, Course } from "../../../web/site/course/model.js";
import { ROOT } from "../../lib/stages.mjs";
import { Glossary } from "./glossary.js";
import { lessonOf } from "./lesson.js";
import { Prose } from "./prose.js";
import { routeIn, weeksIn } from "./routes.js";
import { Problems, Source, textOf } from "./source.js";

export const COURSE_FOLDER = join(ROOT, "docs/course");
const PROTOCOLS = join(ROOT, "core/crates/protocols/src");
const CHALLENGE_PREFIX = "99-";

/** The paths in a folder whose names match, in the order of their numbers. */
function entriesOf(folder: string, pattern: RegExp): string[] {
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => pattern.test(name)) : [];
  const sorted = names.toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return sorted.map((name) => resolve(folder, name));
}

function scenarioNames(): Set<string> {
  const folders = entriesOf(PROTOCOLS, /^\w+$/).map((folder) => join(folder, "scenarios"));
  const files = folders.flatMap((folder) => entriesOf(folder, /\.hb$/));
  return new Set(files.map((file) => basename(file, ".hb")));
}

const lessonFiles = (chapter: string): string[] => entriesOf(chapter, /^\d+-.*\.md$/);

/** The name of each lesson by its path. */
function lessonNames(chapters: readonly string[], problems: Problems): Map<string, string> {
  const names = new Map<string, string>();
  for (const path of chapters.flatMap(lessonFiles)) {
    const name = basename(path, ".md").replace(/^\d+-/, "");
    const [first] = [...names].find(([, other]) => other === name) ?? [];
    if (first) problems.add(path, 1, `${relative(".", first)} is already called "${name}".`);
    if (!/^[a-z0-9-]+$/.test(name))
      problems.add(path, 1, "a lesson's file name may have only a to z, digits and hyphens.");
    names.set(path, name);
  }
  return names;
}

/** Throws an error that lists every problem with its file and line. `included` are the scenario
 * files that were read. */
export function compileCourse(folder = COURSE_FOLDER): { course: Course; included: Set<string> } {
  const problems = new Problems();
  const included = new Set<string>();
  const folders = entriesOf(folder, /^\d+-[\w-]+$/);
  const names = lessonNames(folders, problems);
  const scenarios = scenarioNames();
  const glossary = new Glossary();
  for (const path of folders.flatMap((chapter) => entriesOf(chapter, /^glossary\.md$/)))
    glossary.read(new Source(path, problems), scenarios);
  const proseOf = (source: Source): Prose =>
    new Prose(source, {
      term: (words) => glossary.find(words, dirname(source.path)),
      lesson: (path) => names.get(path),
    });

  const chapterOf = (path: string): Chapter => {
    const readme = join(path, "README.md");
    const about = existsSync(readme) ? new Source(readme, problems) : undefined;
    if (!about?.title) problems.add(readme, 1, 'a chapter needs a README.md with a "# Title".');
    return {
      number: Number.parseInt(basename(path), 10),
      title: about?.title ?? "",
      introduction: textOf(about?.blocks[0]?.tokens ?? []),
      lessons: lessonFiles(path).map((file) => {
        const source = new Source(file, problems);
        const isChallenge = basename(file).startsWith(CHALLENGE_PREFIX);
        const context = { source, prose: proseOf(source), isChallenge, included };
        return lessonOf(names.get(file) ?? "", context);
      }),
    };
  };
  const chapters = folders.filter((path) => lessonFiles(path).length > 0).map(chapterOf);
  const terms = glossary.terms(proseOf);
  const lessons = chapters.flatMap((chapter) => chapter.lessons);
  const lessonAt = (path: string) => lessons.find(({ name }) => name === names.get(path));
  const context = { lessonAt, term: (words: string) => glossary.find(words, folder) };
  const sourcesOf = (paths: readonly string[]) => paths.map((path) => new Source(path, problems));
  const routes = sourcesOf(lessonFiles(join(folder, "routes"))).map((it) => routeIn(it, context));
  const semester = sourcesOf(entriesOf(folder, /^semester\.md$/)).flatMap((it) =>
    weeksIn(it, context),
  );
  const course = { chapters, routes, semester, terms };
  if (problems.all.length > 0)
    throw new Error(`The course cannot be compiled:\n${problems.all.join("\n")}`);
  return { course, included };
}

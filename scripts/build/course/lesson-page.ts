// A lesson as a page of its own, which search engines and link previews can read: its text and figures,
// without the answers. Every link is relative, so the pages work under any path.

import { plainText } from "../../../web/site/course/model.js";
import type { Chapter, Course, Lesson, Step } from "../../../web/site/course/model.js";
import { lessonAddress, lessonPage, pageAddress } from "../../../web/site/routes.js";
import * as texts from "../../../web/texts/lesson-pages.js";
import * as siteTexts from "../../../web/texts/site.js";
import { markdown } from "./source.js";

const { escapeHtml } = markdown.utils;
/** Search engines cut a description off at about this length. */
const LONGEST_DESCRIPTION = 200;

export const STYLE = `:root{color-scheme:light dark;--bg:#faf8f4;--stage:#fff;--ink:#17181d;--dim:#4d4b53;--line:#e0dbd1}
@media (prefers-color-scheme:dark){:root{--bg:#0f1217;--stage:#14171d;--ink:#f3f0e9;--dim:#bdbab3;--line:#2a2f39}}
body{max-width:42em;margin:0 auto;padding:16px 20px 48px;background:var(--bg);color:var(--ink);font:17px/1.55 Inter,system-ui,sans-serif;overflow-wrap:break-word}
a{color:inherit;text-underline-offset:2px}h1{margin:24px 0 0;font-size:32px;line-height:1.2}h2{margin:40px 0 0;font-size:22px}h3{margin:0;font-size:1em}
nav,.dim{color:var(--dim);font-size:15px}nav{display:flex;flex-wrap:wrap;gap:4px 20px}footer{margin-top:32px}.term{font-weight:600;text-decoration-style:dotted}
img,aside{box-sizing:border-box;border:1px solid var(--line);border-radius:12px;background:var(--stage)}img{display:block;width:100%;max-width:560px;height:auto;margin:20px 0;padding:8px}
aside{margin:20px 0;padding:14px 18px}aside :is(p,ul){margin:8px 0}pre{overflow:auto}
.button{display:inline-block;margin:4px 0;padding:9px 16px;border-radius:8px;background:var(--ink);color:var(--bg);font-weight:600;text-decoration:none}
`;

/** The opening's first sentences, as many as fit. */
export function descriptionOf({ body, title }: Lesson): string {
  const [first = title, ...others] = plainText(body).split(/(?<=[.?!]) (?=\S)/);
  let description = first || title;
  for (const sentence of others) {
    if (description.length + sentence.length >= LONGEST_DESCRIPTION) break;
    description += ` ${sentence}`;
  }
  return description;
}

/** The lesson's picture, from the site's folder: the gallery's still of its first scenario, or its own. */
export function pictureOf({ name, steps }: Lesson): string {
  const scenario = steps[0]?.scenarios[0];
  return scenario === undefined ? `lessons/${name}.svg` : `stills/${scenario}.svg`;
}

export const previewOf = ({ name }: Lesson): string => `lessons/${name}.png`;

const link = (href: string, words: string, kind = ""): string =>
  `<a${kind && ` class="${kind}"`} href="${escapeHtml(href)}">${escapeHtml(words)}</a>`;

const list = (items: readonly string[]): string =>
  `<ul>${items.map((item) => `<li>${item}</li>`).join("")}</ul>`;

/** Links to other lessons lead to their pages, and all others into the site. */
const proseOf = (blocks: readonly string[]): string =>
  blocks
    .join("\n")
    .replaceAll(/href="#course\/([\w-]+)"/g, (_, name: string) => `href="../${lessonPage(name)}"`)
    .replaceAll('href="#', 'href="../#');

interface Head {
  readonly title: string;
  readonly description: string;
  /** From the site's folder. */
  readonly path: string;
  readonly picture?: string;
}

/** `site` is the site's address with a final slash, or empty if it is not known. */
function pageOf({ title, description, path, picture }: Head, site: string, body: string): string {
  const properties = {
    "og:type": "article",
    "og:site_name": texts.siteName,
    "og:title": title,
    "og:description": description,
    "og:url": site && site + path,
    "og:image": picture && (site || "../") + picture,
  };
  const tags = Object.entries(properties).flatMap(([name, content]) =>
    content ? `<meta property="${name}" content="${escapeHtml(content)}">` : [],
  );
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(siteTexts.pageTitle(title))}</title>
<meta name="description" content="${escapeHtml(description)}">
${tags.join("\n")}
<meta name="twitter:card" content="summary_large_image">
${site && `<link rel="canonical" href="${escapeHtml(site + path)}">`}
<link rel="icon" href="../icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="lessons.css">
</head>
<body>
<nav aria-label="${siteTexts.siteNavigation}">${link("../", texts.siteName)}${link(`../${pageAddress("course")}`, siteTexts.course)}${link("index.html", siteTexts.everyLesson)}</nav>
<main>
${body}
</main>
</body>
</html>
`;
}

function stepOf(lesson: Lesson, step: Step, place: number): string {
  const { prediction, name } = lesson;
  const [scenario] = step.scenarios;
  const picture = place === 0 ? pictureOf(lesson) : scenario && `stills/${scenario}.svg`;
  const alt = escapeHtml(texts.pictureOf(step.title));
  const question =
    prediction?.step === place
      ? `<h3>${texts.predictHeading}</h3>${proseOf(prediction.question)}${list(prediction.options.map((it) => escapeHtml(it)))}`
      : "";
  const goals = step.tasks.map(({ goal }) => escapeHtml(goal));
  return [
    `<h2>${escapeHtml(step.title)}</h2>`,
    proseOf(step.passages.map(({ html }) => html)),
    picture ? `<img src="../${picture}" alt="${alt}" width="400" height="300" loading="lazy">` : "",
    `<aside aria-label="${escapeHtml(texts.turnIn(step.title))}">${question}`,
    goals.length > 0 ? `<h3>${texts.yourTurn}</h3>${list(goals)}` : "",
    `${link(`../${lessonAddress(name, place)}`, texts.runThisStep)}</aside>`,
    proseOf(step.closing),
  ].join("\n");
}

export function lessonHtml(course: Course, lesson: Lesson, site: string): string {
  const { name, title, minutes, body, steps, sources } = lesson;
  const all = course.chapters.flatMap(({ lessons }) => lessons);
  const chapter = course.chapters.find(({ lessons }) => lessons.includes(lesson));
  const next = all[all.indexOf(lesson) + 1];
  const head = {
    title,
    description: descriptionOf(lesson),
    path: lessonPage(name),
    picture: site ? previewOf(lesson) : pictureOf(lesson),
  };
  const parts = [
    `<h1>${escapeHtml(title)}</h1>`,
    `<p class="dim">${escapeHtml(texts.lessonFacts(chapter?.title ?? "", minutes))}</p>`,
    proseOf(body),
    `<p>${link(`../${lessonAddress(name)}`, texts.startTheLesson, "button")}</p>`,
    ...steps.map((step, place) => stepOf(lesson, step, place)),
    sources.length > 0 ? `<h2>${texts.sourcesHeading}</h2>\n${proseOf(sources)}` : "",
    next ? `<footer>${link(`../${lessonPage(next.name)}`, texts.upNext(next.title))}</footer>` : "",
  ];
  return pageOf(head, site, parts.join("\n"));
}

const indexItem = (lesson: Lesson): string =>
  `${link(`../${lessonPage(lesson.name)}`, lesson.title)} <span class="dim">${escapeHtml(descriptionOf(lesson))}</span>`;

const indexSection = ({ title, introduction, lessons }: Chapter): string =>
  `<h2>${escapeHtml(title)}</h2>\n<p>${escapeHtml(introduction)}</p>\n${list(lessons.map(indexItem))}`;

export function indexHtml({ chapters }: Course, site: string): string {
  const title = siteTexts.everyLesson;
  const head = { title, description: siteTexts.siteDescription, path: "lessons/index.html" };
  return pageOf(head, site, [`<h1>${title}</h1>`, ...chapters.map(indexSection)].join("\n"));
}

/** The list of all lessons for the home page. */
export const homeLinks = (lessons: readonly Lesson[]): string =>
  list(lessons.map(({ name, title }) => link(lessonPage(name), title)));

export function sitemapOf(lessons: readonly Lesson[], site: string): string {
  const paths = ["", "lessons/index.html", ...lessons.map(({ name }) => lessonPage(name))];
  return `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${paths.map((path) => `<url><loc>${escapeHtml(site + path)}</loc></url>`).join("\n")}
</urlset>
`;
}

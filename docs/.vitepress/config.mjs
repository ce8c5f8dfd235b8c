// The documentation site, in which fenced scenarios are live clusters. `npm run docs` builds it
// into dist/docs/, beside the playground, whose player it uses.
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitepress";
import { withHappensBefore } from "../../package/dist/vitepress.js";
import { manualLicences } from "../../scripts/build/licences.mjs";
import { CHAPTER_LINKS, COURSE_SIDEBARS } from "./course.mjs";
import { links } from "./links.mjs";
import { programs } from "./programs.mjs";
import { BASE, relative } from "./relative.mjs";

/** The playground's icon. */
const ICON = fileURLToPath(new URL("../../web/icon.svg", import.meta.url));

/** @param {string} text @param {string} link */
const item = (text, link) => ({ text, link });

const GUIDES = [
  item("Learn and teach", "/guides/learn-and-teach"),
  item("Design a system", "/guides/design-a-system"),
  item("Put a run into your docs", "/guides/put-a-run-into-your-docs"),
  item("Test your Rust code", "/guides/test-your-rust-code"),
  item("Test a tokio service", "/guides/test-a-tokio-service"),
  item("Test any program or history", "/guides/test-any-program-or-history"),
  item("Write a protocol", "/guides/write-a-protocol"),
];

/** A collapsed sidebar group. It expands when it contains the current page.
 * @param {string} text @param {ReturnType<typeof item>[]} items */
const folded = (text, items) => ({ text, items, collapsed: true });

const REFERENCE = [
  item("Protocols", "/protocols/"),
  folded("Setup", [
    item("Installing", "/reference/installing"),
    item("The command", "/reference/command"),
    item("Limits", "/reference/limits"),
  ]),
  {
    text: "Scenarios",
    collapsed: false,
    items: [
      item("The scenario language", "/reference/scenario-language"),
      item("Captions and buttons", "/reference/captions-and-buttons"),
      item("Verdicts", "/reference/verdicts"),
      item("Searching and shrinking", "/reference/searching-and-shrinking"),
      item("Comparing protocols", "/reference/comparing-protocols"),
    ],
  },
  folded("Designs", [
    item("The design language", "/reference/design-language"),
    item("The design editor", "/reference/design-editor"),
    item("Answers about a design", "/reference/answers-about-a-design"),
  ]),
  folded("Publishing", [
    item("Written diagrams", "/reference/written-diagrams"),
    item("Sliders", "/reference/sliders"),
    item("Embedding", "/reference/embedding"),
    item("The JavaScript package", "/reference/javascript-package"),
    item("Pictures and exports", "/reference/pictures-and-exports"),
    item("Recordings", "/reference/recordings"),
  ]),
  folded("Programs", [
    item("Bring your own node", "/reference/bring-your-own-node"),
    item("JavaScript nodes", "/reference/javascript-nodes"),
    item("WASI nodes", "/reference/wasi-nodes"),
    item("The Raft lab", "/reference/raft-lab"),
  ]),
  folded("Histories", [
    item("Checking histories", "/reference/checking-histories"),
    item("Logs with vector clocks", "/reference/logs-with-vector-clocks"),
  ]),
  item("Assignments and grading", "/reference/assignments-and-grading"),
  item("Rust libraries", "/reference/rust-libraries"),
];

const FOR_CONTRIBUTORS = [
  item("Draw your protocol", "/contributing/draw-your-protocol"),
  item("Narrate your protocol", "/contributing/narration"),
  item("Write a lesson", "/contributing/write-a-lesson"),
  item("What is tested", "/contributing/what-is-tested"),
  item("Making a release", "/contributing/making-a-release"),
];

const site = defineConfig({
  title: "Happens-Before",
  description: "Run and break real distributed protocols in a deterministic simulator.",
  lang: "en",
  base: BASE,
  outDir: "../dist/docs",
  cacheDir: "../node_modules/.vitepress",
  metaChunk: true,
  vite: { plugins: [manualLicences()] },
  srcExclude: ["course/*/README.md"],
  // `npm run docs` copies the Rust documentation there.
  ignoreDeadLinks: [/\/api\//],
  head: [
    ["link", { rel: "icon", type: "image/svg+xml", href: `${BASE}icon.svg` }],
    ["meta", { name: "color-scheme", content: "light dark" }],
  ],
  markdown: {
    theme: { light: "github-light-high-contrast", dark: "github-dark-high-contrast" },
    // Scenario fragments, which are neither played nor highlighted.
    languages: [{ name: "lines", scopeName: "text.lines", patterns: [], repository: {} }],
    config(markdown) {
      markdown.use(links).use(programs);
    },
  },
  themeConfig: {
    siteTitle: "Happens-Before",
    logo: "/icon.svg",
    nav: [
      { text: "Guides", items: GUIDES, activeMatch: "^/guides/" },
      { text: "Course", items: CHAPTER_LINKS, activeMatch: "^/course/" },
      { ...item("Reference", "/reference/"), activeMatch: "^/reference/" },
      item("Protocols", "/protocols/"),
      { text: "Playground ↗", link: "/../", target: "_self", noIcon: true },
    ],
    sidebar: {
      "/": [
        { text: "Guides", items: GUIDES },
        { text: "Reference", link: "/reference/", items: REFERENCE },
        { ...folded("For contributors", FOR_CONTRIBUTORS), link: "/contributing/" },
      ],
      ...COURSE_SIDEBARS,
    },
    outline: { level: [2, 3] },
    search: {
      provider: "local",
      options: {
        // Lessons would crowd out the reference pages, and the playground already searches them.
        _render: (source, env, markdown) =>
          env.relativePath.startsWith("course/") ? "" : markdown.render(source, env),
      },
    },
    docFooter: { prev: false, next: false },
  },
  buildEnd({ outDir }) {
    copyFileSync(ICON, join(outDir, "icon.svg"));
    relative(outDir);
  },
});

export default withHappensBefore(site, { lab: `${BASE}../` });

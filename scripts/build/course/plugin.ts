// The Vite plug-in that serves the compiled course as the module `virtual:course`, and gives each lesson
// a page of its own.

import { extname, resolve } from "node:path";
import type { Plugin } from "vite";
import { lessonsOf } from "../../../web/site/course/library.js";
import { addresses } from "../../lib/addresses.mjs";
import { compileCourse, COURSE_FOLDER } from "./compile.js";
import type { Compiled } from "./compile.js";
import { lessonFiles } from "./files.js";
import { homeLinks, homePreview } from "./lesson-page.js";

const RESOLVED = "\0course-content";
const HOME_LINKS = "<!--lessons-->";
const HOME_PREVIEW = "<!--preview-->";
const STATIC_FILE = /^\/((?:lessons|simplifications)\/[^?]*)/;
const TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".svg": "image/svg+xml",
};

export function coursePlugin(): Plugin {
  let compiled: Compiled | undefined;
  let watch: ((files: string[]) => void) | undefined;
  const compile = (): Compiled => {
    compiled ??= compileCourse();
    watch?.([...compiled.included]);
    return compiled;
  };
  return {
    name: "course",
    resolveId: (source) => (source === "virtual:course" ? RESOLVED : undefined),
    // Browsers parse JSON faster than the same data as JavaScript.
    load: (id) =>
      id === RESOLVED
        ? `export default JSON.parse(${JSON.stringify(JSON.stringify(compile().course))});`
        : undefined,
    // Under `npm start`, the first screen does not wait for the course.
    transformIndexHtml(html, { server }) {
      if (server) return html;
      const lessons = lessonsOf(compile().course);
      return html
        .replace(HOME_LINKS, () => homeLinks(lessons))
        .replace(HOME_PREVIEW, () => homePreview(lessons, addresses().site));
    },
    async generateBundle() {
      for (const [fileName, make] of lessonFiles(compile(), addresses().site))
        this.emitFile({ type: "asset", fileName, source: await make() });
    },
    configureServer({ watcher, moduleGraph, ws, middlewares }) {
      watch = (files) => void watcher.add(files);
      watch([COURSE_FOLDER]);
      watcher.on("all", (_event, file) => {
        const path = resolve(file);
        if (!path.startsWith(COURSE_FOLDER) && !compiled?.included.has(path)) return;
        compiled = undefined;
        const module = moduleGraph.getModuleById(RESOLVED);
        if (!module) return;
        moduleGraph.invalidateModule(module);
        ws.send({ type: "full-reload" });
      });
      middlewares.use((request, response, next) => {
        const path = STATIC_FILE.exec(request.url ?? "")?.[1];
        if (path === undefined) {
          next();
          return;
        }
        const send = async (): Promise<void> => {
          try {
            const content = await lessonFiles(compile(), "").get(path)?.();
            if (content === undefined) response.writeHead(404).end();
            else response.setHeader("content-type", TYPES[extname(path)] ?? "").end(content);
          } catch (error: unknown) {
            next(error);
          }
        };
        void send();
      });
    },
  };
}

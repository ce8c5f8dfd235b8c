// The texts of the site's pages and guides, which load on demand. Like the course, they are in English
// only. Each file is bundled with the code that uses it.

export * from "./pages/about.js";
export * from "./pages/answers.js";
export * from "./pages/course.js";
export * from "./pages/feedback.js";
export * from "./pages/gallery.js";
export * from "./pages/glossary.js";
export * from "./pages/playlist.js";
export * from "./pages/progress.js";
export * from "./pages/routes.js";
export * from "./pages/teachers.js";
export * from "./pages/test-report.js";
export * from "./pages/test-your-code.js";

import type { BlockSettings } from "./markdown-it.js";
export type { BlockSettings } from "./block.js";
/**
 * The configuration of a site whose blocks are live runs:
 * `export default withHappensBefore(defineConfig({ ... }), { lab: "https://..." })`. The player
 * itself is loaded by `import "happens-before"` in `.vitepress/theme/index.js`.
 */
export declare function withHappensBefore<C extends object>(config: C, settings?: BlockSettings): C;

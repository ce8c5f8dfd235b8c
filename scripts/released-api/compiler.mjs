// TypeScript 7 has no stable programming interface, so this borrows the compiler that the analyzer
// of custom elements brings.
import { createRequire } from "node:module";

const analyzer = createRequire(import.meta.url).resolve("@custom-elements-manifest/analyzer");

/** @type {typeof import("../../node_modules/@custom-elements-manifest/analyzer/node_modules/typescript/lib/typescript.js")} */
export const ts = createRequire(analyzer)("typescript");

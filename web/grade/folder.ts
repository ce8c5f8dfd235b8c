// Lists what learners have handed in: the files of a folder and of its subfolders.

import { readdirSync, realpathSync, statSync } from "node:fs";
import { join } from "node:path";
import * as texts from "../texts/pages.js";

export interface HandedIn {
  /** Its path from the folder, with forward slashes. */
  readonly name: string;
  /** Why it is not read. */
  readonly skipped?: string;
}

/** What operating systems and editors leave behind, such as `.DS_Store` and `__MACOSX/`. */
const HIDDEN = /^(\.|__MACOSX$)/;

/** In the order of their names. Links are followed, and each folder is read once. */
export function handedIn(root: string): HandedIn[] {
  const seen = new Set([realpathSync(root)]);
  const inside = (prefix: string): HandedIn[] =>
    readdirSync(join(root, prefix))
      .toSorted()
      .flatMap((entry) => {
        const name = prefix + entry;
        if (HIDDEN.test(entry)) return [{ name, skipped: texts.isHidden }];
        try {
          const path = realpathSync(join(root, name));
          const stats = statSync(path);
          if (stats.isFile()) return [{ name }];
          if (!stats.isDirectory()) return [{ name, skipped: texts.isNoFile }];
          if (seen.has(path)) return [{ name, skipped: texts.isReadAlready }];
          seen.add(path);
          const files = inside(`${name}/`);
          return files.length > 0 ? files : [{ name, skipped: texts.isEmptyFolder }];
        } catch {
          // The attempt to read it reports the cause.
          return [{ name }];
        }
      });
  return inside("");
}

// Parts of the page that only a press needs, and that are fetched by it.

import * as texts from "#texts";
import type { Toast } from "./dialogs/toast.js";

/** Uses a part as soon as it is here; says so where it cannot be had. The next press tries again. */
export function whenFetched<T>(
  toast: Pick<Toast, "show">,
  part: Promise<T>,
  use: (part: T) => unknown,
): void {
  part.then(use, (error: unknown) => {
    console.error("happens-before: could not load part of the page", error);
    toast.show(texts.dialogNotFetched);
  });
}

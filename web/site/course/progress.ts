// The reader's own record, which stays in this browser.

import { erase, read, write } from "../../shared/store.js";
import { LearnerRecord } from "./record.js";

export const progress = new LearnerRecord({ read, write, erase });

// Without this, one tab would overwrite what another has saved.
window.addEventListener("storage", () => progress.reload());

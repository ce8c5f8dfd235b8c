// The dialogs about the player itself: help, the language reference, the command palette, sharing,
// and the self-test.

import { html } from "lit";
import { Palette, paletteEntries, paletteTemplate } from "./commands.js";
import type { BodyFactory } from "./dialogs.js";
import { helpTemplate } from "./help.js";
import { SelfTest } from "./self-test.js";
import type { Fork } from "../compare/fork.js";
import type { CurrentRun } from "../current-run.js";
import type { ActionBar } from "../input/action-bar.js";
import type { Actions } from "../input/actions.js";
import type { Edits } from "../input/edits.js";
import type { Opener } from "../opener.js";
import type { Playback } from "../playback.js";
import type { Preferences } from "../preferences.js";
import type { Shell } from "../shell.js";
import type { Drawings } from "../stage/drawings.js";
import type { Views } from "../views.js";
import type { Dialogs } from "./dialogs.js";
import type { Toast } from "./toast.js";

export interface GeneralDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly drawings: Drawings;
  readonly preferences: Preferences;
  readonly dialogs: Dialogs;
  readonly playback: Playback;
  readonly opener: Opener;
  readonly edits: Edits;
  readonly views: Views;
  readonly fork: Fork;
  readonly actions: Actions;
  readonly bar: ActionBar;
}

type Kind = "help" | "self-test" | "reference" | "palette" | "share";

export function generalDialogs(deps: GeneralDeps): Record<Kind, BodyFactory> {
  return {
    help: () => ({ template: () => helpTemplate(deps) }),
    "self-test": () => new SelfTest(deps),
    reference: async (subject) =>
      new (await import("../playground/reference.js")).Reference(deps, subject),
    palette: () => {
      const palette = new Palette();
      return { template: () => paletteTemplate(deps, palette, paletteEntries(deps)) };
    },
    share: async () => {
      const { session } = deps.run;
      if (session === undefined) return { template: () => html`` };
      session.clock.settle();
      return new (await import("../export/export-dialog.js")).ExportDialog(deps, session);
    },
  };
}

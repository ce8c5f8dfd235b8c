// The dialogs about the player itself: help, the language reference, the command palette, sharing,
// and the self-test.

import { html } from "lit";
import { Palette, paletteEntries, paletteTemplate } from "./commands.js";
import type { CommandDeps } from "./commands.js";
import type { BodyFactory } from "../controls/dialogs.js";
import type { ScriptPane } from "../features/editor/script.js";
import { helpTemplate } from "./help.js";
import { SelfTest } from "./self-test.js";

type Kind = "help" | "self-test" | "reference" | "palette" | "share";

export function generalDialogs(
  deps: CommandDeps & { readonly script: ScriptPane },
): Record<Kind, BodyFactory> {
  return {
    help: () => ({ template: () => helpTemplate(deps) }),
    "self-test": () => new SelfTest(deps),
    reference: async (subject) =>
      new (await import("../features/editor/reference.js")).Reference(deps, subject),
    palette: () => {
      const palette = new Palette();
      return { template: () => paletteTemplate(deps, palette, paletteEntries(deps)) };
    },
    share: async () => {
      const { session } = deps.run;
      if (session === undefined) return { template: () => html`` };
      session.clock.settle();
      return new (await import("../features/export/export-dialog.js")).ExportDialog(deps, session);
    },
  };
}

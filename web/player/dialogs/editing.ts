// The dialogs that change the scenario or open another. All but the partition form load on demand.

import { whenBuilt } from "../../engine/when-built.js";
import type { BodyFactory } from "./dialogs.js";
import { PartitionForm } from "./partition-form.js";
import type { Answers } from "../answers/answers.js";
import type { Fork } from "../compare/fork.js";
import type { CurrentRun } from "../current-run.js";
import type { Actions } from "../input/actions.js";
import type { Edits } from "../input/edits.js";
import type { Pointer } from "../input/pointer.js";
import type { Opener } from "../opener.js";
import type { Playback } from "../playback.js";
import type { Shell } from "../shell.js";
import type { Drawings } from "../stage/drawings.js";
import type { Dialogs } from "./dialogs.js";
import type { Toast } from "./toast.js";

export interface EditingDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly drawings: Drawings;
  readonly dialogs: Dialogs;
  readonly playback: Playback;
  readonly opener: Opener;
  readonly edits: Edits;
  readonly fork: Fork;
  readonly actions: Actions;
  readonly pointer: Pointer;
}

type Kind =
  "partition" | "settings" | "explore" | "clients" | "chaos" | "new" | "protocols" | "inquiry";

export function editingDialogs(deps: EditingDeps): Record<Kind, BodyFactory> {
  let answers: Answers | undefined;
  return {
    inquiry: async (question) => {
      deps.run.clock?.settle();
      const loaded = await import("../answers/answers.js");
      answers ??= new loaded.Answers(deps);
      return answers.about(question);
    },
    partition: () => new PartitionForm(deps),
    settings: async (subject) =>
      new (await import("../playground/settings.js")).Settings(deps, subject),
    explore: async () => new (await import("../search/explore.js")).Exploration(deps),
    clients: async (subject) =>
      new (await import("../playground/request-form.js")).RequestForm(deps, subject),
    chaos: async () => {
      deps.run.clock?.settle();
      return new (await import("./chaos.js")).ChaosForm(deps);
    },
    new: async () => {
      await whenBuilt();
      return new (await import("../playground/new-scenario.js")).NewScenario(deps);
    },
    protocols: async () => {
      await whenBuilt();
      return new (await import("../compare/protocols.js")).Protocols(deps);
    },
  };
}

// The dialogs that change the scenario or open another. All but the partition form load on demand.

import { whenBuilt } from "../../engine/when-built.js";
import type { BodyFactory } from "../controls/dialogs.js";
import { PartitionForm } from "../features/input/partition-form.js";
import type { Answers } from "../features/answers/answers.js";
import type { Fork } from "../features/compare/fork.js";
import type { CurrentRun } from "../session/current-run.js";
import type { Actions } from "../controls/actions.js";
import type { Edits } from "../controls/edits.js";
import type { ScriptPane } from "../features/editor/script.js";
import type { Goals } from "../features/tasks/goals.js";
import type { Pointer } from "../features/input/pointer.js";
import type { Opener } from "../controls/opener.js";
import type { Playback } from "../controls/playback.js";
import type { Shell } from "../session/shell.js";
import type { Drawings } from "../views/stage/drawings.js";
import type { Dialogs } from "../controls/dialogs.js";
import type { Toast } from "../controls/toast.js";

export interface EditingDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly drawings: Drawings;
  readonly dialogs: Dialogs;
  readonly playback: Playback;
  readonly opener: Opener;
  readonly edits: Edits;
  readonly goals: Goals;
  readonly fork: Fork;
  readonly actions: Actions;
  readonly pointer: Pointer;
  readonly script: ScriptPane;
}

type Kind =
  | "partition"
  | "settings"
  | "explore"
  | "clients"
  | "chaos"
  | "new"
  | "protocols"
  | "inquiry"
  | "versions";

export function editingDialogs(deps: EditingDeps): Record<Kind, BodyFactory> {
  let answers: Answers | undefined;
  return {
    inquiry: async (question) => {
      deps.run.clock?.settle();
      const loaded = await import("../features/answers/answers.js");
      answers ??= new loaded.Answers(deps);
      return answers.about(question);
    },
    versions: async (subject) =>
      new (await import("../features/editor/versions.js")).VersionList(deps, subject),
    partition: () => new PartitionForm(deps),
    settings: async (subject) =>
      new (await import("../features/settings/settings.js")).Settings(deps, subject),
    explore: async () => new (await import("../features/search/explore.js")).Exploration(deps),
    clients: async (subject) =>
      new (await import("../features/requests/request-form.js")).RequestForm(deps, subject),
    chaos: async () => {
      deps.run.clock?.settle();
      return new (await import("../features/settings/chaos.js")).ChaosForm(deps);
    },
    new: async () => {
      await whenBuilt();
      return new (await import("./new-scenario.js")).NewScenario(deps);
    },
    protocols: async () => {
      await whenBuilt();
      return new (await import("../features/compare/protocols.js")).Protocols(deps);
    },
  };
}

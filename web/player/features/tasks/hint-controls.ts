// Opens the control that a hint's link names, and gives it the focus.

import type { CurrentRun } from "../../session/current-run.js";
import type { ContextMenus } from "../input/context-menus.js";
import type { Dialogs } from "../../controls/dialogs.js";
import type { Menus } from "../../controls/menus.js";
import type { Actions } from "../../controls/actions.js";
import type { Shell } from "../../session/shell.js";
import type { Control } from "../../scenario/hints.js";
import type { SidePanel } from "../../controls/side-panel.js";
import { solutionLines } from "../../scenario/tasks.js";
import type { Task } from "../../scenario/tasks.js";
import { readLine, timedActionIn, wordsOf } from "../../../shared/scenario-line.js";

export interface ControlDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly panel: SidePanel;
  readonly dialogs: Dialogs;
  readonly menus: Menus;
  readonly contextMenus: ContextMenus;
  readonly actions: Actions;
  /** Selects a part in the design editor, if the design still has it. */
  readonly showPart: (name: string) => void;
}

/** What a link leaves open, such as the node or the time of a change, is taken from the solution. */
export function openControl(deps: ControlDeps, control: Control, { solution }: Task): void {
  const { shell, run, panel, dialogs, contextMenus, actions } = deps;
  const lines = solutionLines(solution);
  const timed = lines.map((line) => timedActionIn(line)?.action ?? []);
  if (control.kind !== "tab" && control.kind !== "part") panel.uncoverPicture();
  switch (control.kind) {
    case "set": {
      const isLive = timed.some(([verb, ...rest]) => verb === "set" && rest.includes(control.name));
      actions.perform(`!${isLive ? "controls" : "settings"} set ${control.name}`);
      return;
    }
    case "bug":
      actions.perform(`!settings bug ${control.name}`);
      return;
    case "setting":
      actions.perform(control.name === "chaos" ? "!chaos" : `!settings ${control.name}`);
      return;
    case "part":
      panel.open("design");
      deps.showPart(control.name);
      return;
    case "menu":
      contextMenus.openNode(control.node);
      return;
    case "tell":
      showCommand(deps, control, timed);
      return;
    case "request": {
      const [, operation = ""] = timed.find(([client]) => client === control.client) ?? [];
      dialogs.open("clients", `operation ${operation} ${control.client}`);
      return;
    }
    case "at":
      run.clock?.pause();
      // An action is then written at this very time.
      run.session?.scrub(control.timeUs);
      return;
    case "tab":
      panel.open(control.tab);
      shell.renderNow();
      shell.root.querySelector<HTMLElement>(`#tab-${control.tab}`)?.focus();
      return;
    case "partition":
      dialogs.open("partition");
      return;
    case "compare":
      dialogs.open("protocols");
      return;
  }
}

function showCommand(
  { run, dialogs, menus, contextMenus }: ControlDeps,
  { node, command }: Extract<Control, { kind: "tell" }>,
  solution: readonly string[][],
): void {
  const nodes = run.view?.description.nodes ?? [];
  const gives = (action: string): boolean =>
    givesCommand(wordsOf(readLine(action).tokens), command);
  const told = solution.find((action) => givesCommand(action, command))?.[1];
  const offers = (name: string): boolean =>
    run.session?.menu(name).some(({ action }) => gives(action)) ?? false;
  const name = node ?? nodes.find((it) => it === told) ?? nodes.find(offers) ?? "";
  // The menu lacks a command that needs more input, or that makes no sense at this instant.
  if (name === "" || !offers(name)) {
    const { orders = [] } = run.session?.read((engine) => engine.declaration()) ?? {};
    const declared = orders.find((order) => order.name === `traitor-${command}`)?.name ?? command;
    dialogs.open("clients", `command ${declared} ${name}`);
    return;
  }
  contextMenus.openNode(name);
  menus.pointAt(({ ghost }) => gives(ghost));
}

/** Whether an action such as `tell n1 leave` or `traitor n1 lies` gives this command. */
function givesCommand([verb, , name]: readonly string[], command: string): boolean {
  const declared = verb === "traitor" ? `traitor-${name}` : verb === "tell" ? name : undefined;
  return declared === command || declared === `traitor-${command}`;
}

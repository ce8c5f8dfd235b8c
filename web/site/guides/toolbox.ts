// The controls that a task has at hand: its actions for each node, its settings, and ways to its forms.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import type { Declaration } from "../../engine/interface.js";
import { controlOf } from "../../player/panels/hints.js";
import type { HappensBefore } from "../../player/player.js";
import { choiceField, durationFields, row, stepper } from "../../player/playground/fields.js";
import {
  formatParameter,
  readParameter,
  readSetting,
  writeSetting,
} from "../../player/playground/setting-lines.js";
import type { Range } from "../../player/playground/setting-lines.js";
import { clockText } from "../../shared/format.js";
import * as texts from "../../texts/pages.js";
import type { LessonTask, Step, Tool } from "../course/model.js";
import { isNodeName, timedActionIn } from "../../shared/scenario-line.js";

type ActionTool = Extract<Tool, { kind: "action" }>;

const SEEDS: Range = [0, 999_999];

function isTimedFault(line: string): boolean {
  const [verb] = timedActionIn(line)?.action ?? [];
  return verb !== undefined && verb !== "say" && !isNodeName(verb);
}

export class Toolbox {
  readonly #lab: HappensBefore;
  readonly #step: Step;
  /** Plays another scenario from its start. */
  readonly #attempt: (scenario: string) => void;
  /** What the nodes' menus last said about an action. They list only what makes sense at the moment. */
  readonly #offers = new Map<string, { label: string; nodes: readonly string[] }>();
  #declaration: Declaration | undefined;

  constructor(lab: HappensBefore, step: Step, attempt: (scenario: string) => void) {
    this.#lab = lab;
    this.#step = step;
    this.#attempt = attempt;
  }

  template(task: LessonTask): TemplateResult | typeof nothing {
    const { tools = [] } = task;
    if (tools.length === 0 || this.#lab.view === undefined) return nothing;
    const isTimed = tools.some(({ kind }) => kind !== "setting" && kind !== "faults");
    const heading = isTimed
      ? texts.actAt(clockText(this.#lab.time + 1))
      : tools[0]?.kind === "faults"
        ? texts.faultsAtHand
        : texts.settingsAtHand;
    return html`<div class="toolbox" role="group" aria-label=${texts.controlsOfTask}>
      <p class="toolbox-head">${heading}</p>
      ${tools.map((tool) => this.#toolTemplate(tool, task))}
    </div>`;
  }

  #toolTemplate(tool: Tool, task: LessonTask): unknown {
    const lab = this.#lab;
    switch (tool.kind) {
      case "action":
        return this.#actionTemplate(tool);
      case "setting":
        return this.#settingTemplate(tool.setting);
      case "faults":
        return this.#faultsTemplate();
      case "messages":
        return html`<p>${texts.howToDrop}</p>`;
      case "heal":
        return button(texts.healTheNetwork, () => lab.apply("heal"));
      case "form":
    }
    const control = controlOf(tool.target);
    const label = control?.kind === "request" ? texts.requestFrom(control.client) : texts.partition;
    return control ? button(label, () => lab.goals.openControl(control, task)) : nothing;
  }

  #actionTemplate(tool: ActionTool): TemplateResult {
    const { label, nodes } = this.#offerOf(tool);
    const act = (node: string): void => {
      this.#lab.uncoverPicture();
      this.#lab.apply(tool.action.replace("{node}", node));
    };
    return html`<div class="tool-row" role="group" aria-label=${label}>
      <span>${label}</span>
      <span class="tool-nodes">${nodes.map((node) => button(node, () => act(node)))}</span>
    </div>`;
  }

  /** A fault is offered for every node of its kind, and a command for those that take it. */
  #offerOf({ action, letter }: ActionTool): { label: string; nodes: readonly string[] } {
    const { view, session } = this.#lab;
    const [verb = "", , ...rest] = action.split(" ");
    const all = (view?.description.nodes ?? []).filter(
      (node) => node.startsWith(letter) && !rest.includes(node),
    );
    const isCommand = verb === "tell" || verb === "traitor";
    const known = this.#offers.get(action + letter);
    if (known && !isCommand) return known;
    const entries = all.flatMap((node) => {
      const entry = session?.menu(node).find((it) => it.action === action.replace("{node}", node));
      return entry ? { node, label: entry.label } : [];
    });
    const offer = {
      label: entries[0]?.label ?? known?.label ?? texts.actionCalled(verb, rest),
      nodes:
        isCommand && entries.length > 0 ? entries.map(({ node }) => node) : (known?.nodes ?? all),
    };
    this.#offers.set(action + letter, offer);
    return offer;
  }

  #settingTemplate(setting: string): TemplateResult | typeof nothing {
    const { scenario, session } = this.#lab;
    const write = (value: string): void => this.#attempt(writeSetting(scenario, setting, value));
    if (setting === "seed") {
      const seed = Number(readSetting(scenario, setting) ?? 1);
      return row(
        setting,
        setting,
        stepper(setting, seed, SEEDS, (it) => write(String(it))),
      );
    }
    this.#declaration ??= session?.read((engine) => engine.declaration());
    const name = setting.replace("set ", "");
    const parameter = this.#declaration?.parameters.find(
      (it) => it.name === name.split(" ").at(-1),
    );
    if (parameter === undefined) return nothing;
    // A node's own value falls back on the one that all nodes share.
    const shared = readParameter(scenario, parameter);
    const value = readParameter(scenario, { ...parameter, name, default: [...shared] });
    const set = (range: Range): void => write(formatParameter(parameter, range));
    const { unit, range, about } = parameter;
    const field =
      unit === "Count"
        ? stepper(name, value[0], range, (it) => set([it, it]))
        : typeof unit === "object"
          ? choiceField(name, value[0], unit.Choice, (it) => set([it, it]))
          : durationFields(name, value, range, unit === "DurationRange", set);
    return row(setting, name, field, about);
  }

  /** A box for each of the step's own faults, to leave it out. */
  #faultsTemplate(): TemplateResult[] {
    const lines = this.#step.text.split("\n");
    const present = new Set(this.#lab.scenario.split("\n"));
    const faults = lines.filter(isTimedFault);
    const toggle = (fault: string): void => {
      const isKept = (line: string): boolean =>
        !faults.includes(line) || present.has(line) !== (line === fault);
      this.#attempt(lines.filter(isKept).join("\n"));
    };
    return faults.map(
      (fault) =>
        html`<label class="tool-fault mono">
          <input
            type="checkbox"
            .checked=${live(present.has(fault))}
            @change=${() => toggle(fault)}
          />${fault}
        </label>`,
    );
  }
}

const button = (label: string, press: () => void): TemplateResult =>
  html`<button class="button" @click=${press}>${label}</button>`;

// The Compare dialog, which loads on demand. It plays the same faults under other protocols and
// shows what each costs. The user can then open one of them, or a bug, beside this run, or switch
// to it.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import {
  Engine as Simulator,
  guarded,
  loadAllProtocols,
  loadEngine,
  Refused,
} from "../../../engine/engine.js";
import { engineForBoth, withEnd } from "../../../engine/builds.js";
import { clockText } from "../../../shared/format.js";
import type { ProtocolEntry, Switched } from "../../../engine/interface.js";
import PROTOCOLS from "../../../generated/protocols.json";
import { protocolIn } from "../../../shared/scenario-source.js";
import { withBugToggled } from "./bugs.js";
import { comparable, featuredFirst, featuredIn } from "./comparable.js";
import { partitionTable } from "./partition-table.js";
import type { Partitioned } from "./partition-table.js";
import { costRows } from "./cost-rows.js";
import type { Costs } from "./cost-rows.js";
import type { Other } from "./fork.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { Dialogs } from "../../controls/dialogs.js";
import type { Toast } from "../../controls/toast.js";
import type { Edits } from "../../controls/edits.js";
import type { Shell } from "../../session/shell.js";
import type { Fork } from "./fork.js";

export interface ProtocolsDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly dialogs: Dialogs;
  readonly edits: Edits;
  readonly fork: Fork;
}

/** How long one slice of a run may keep the page busy. */
const SLICE_MS = 30;

/** Without a `# compare:` comment, the table opens with this many other protocols. */
const FIRST_OTHERS = 2;

/** One protocol's run of the same faults. */
interface Column extends Partitioned, Costs {
  /** The scenario rewritten for this protocol; undefined for the run's own protocol. */
  readonly switched: Switched | undefined;
}

/** The comparison of one run, made when its dialog opens. */
export class Protocols {
  readonly #deps: ProtocolsDeps;
  #columns: Column[] = [];
  /** The protocols that have had an easier run, by what they could not apply. */
  readonly #excluded = new Map<string, string[]>();
  /** The comparable protocols that have not been played. */
  #rest: ProtocolEntry[] = [];
  #showsAllRows = false;
  #untilUs = 0;
  #over = false;
  #stopped = false;

  constructor(deps: ProtocolsDeps) {
    this.#deps = deps;
  }

  /** Abandons the comparison when the dialog closes. */
  stop(): void {
    this.#stopped = true;
  }

  /** Plays the scenario under its own protocol, and then under each comparable one. */
  async start(): Promise<void> {
    const { session } = this.#deps.run;
    if (session === undefined) return;
    this.#untilUs = session.lengthToAnswer();
    const own = PROTOCOLS.find(
      ({ name }) => name === this.#deps.run.view?.description.protocol.name,
    );
    if (own === undefined) {
      // The user's own nodes have nothing to be compared with.
      this.#over = true;
      this.#deps.shell.requestUpdate();
      return;
    }
    const used = await this.#add(session.text, undefined);
    const hasOthers = await loadAllProtocols().then(Boolean, () => false);
    if (!hasOthers) this.#deps.toast.show(texts.protocolNotFetched);
    const others = hasOthers ? comparable(own, PROTOCOLS, used) : [];
    const { first, rest } = featuredFirst(others, featuredIn(session.text));
    this.#rest = [...first, ...rest];
    await this.#addProtocols(first.length || FIRST_OTHERS);
  }

  /** Plays further protocols until the table has this many beside the run's own. */
  async #addProtocols(wanted: number): Promise<void> {
    const text = this.#deps.run.session?.text ?? "";
    while (!this.#stopped && this.#columns.length <= wanted) {
      const next = this.#rest.shift();
      if (next === undefined) break;
      const switched = trySwitch(() => guarded(() => Simulator.switched(text, next.name)));
      if (switched) await this.#add(switched.text, switched);
    }
    this.#over = true;
    this.#deps.shell.requestUpdate();
  }

  /** Plays a scenario and adds its column. Returns the names of the operations that were used. */
  async #add(text: string, switched: Switched | undefined): Promise<string[]> {
    // One at a time, so that the page stays responsive.
    await nextTask();
    const hasEngine = await loadEngine(text).then(Boolean, () => false);
    if (!hasEngine) this.#deps.toast.show(texts.protocolNotFetched);
    if (this.#stopped || !hasEngine) return [];
    const original = this.#deps.run.session?.text ?? text;
    const engine = guarded(() => new (engineForBoth(text, original))(withEnd(text, this.#untilUs)));
    while (!guarded(() => engine.advance_within(this.#untilUs, SLICE_MS))) {
      await nextTask();
      if (this.#stopped) {
        engine.free();
        return [];
      }
    }
    return guarded(() => {
      const { title } = engine.describe().protocol;
      const missed = switched ? engine.not_applied(original).join("; ") : "";
      if (missed) this.#excluded.set(missed, [...(this.#excluded.get(missed) ?? []), title]);
      else
        this.#columns.push({
          title,
          switched,
          counts: engine.counts(),
          measured: engine.measurements(false),
          checks: engine.checks(),
          claims: engine.claims_in_comparison(original),
          partition: engine.partition_report(),
        });
      const used = engine.operations().map(({ request }) => request.split(" ", 1)[0] ?? "");
      engine.free();
      this.#deps.shell.requestUpdate();
      return used;
    });
  }

  template(): TemplateResult {
    const asides = this.#columns.some(({ switched }) => (switched?.aside.length ?? 0) > 0);
    const isAlone = this.#over && this.#columns.length + this.#excluded.size < 2;
    const done = isAlone ? texts.nothingComparable : asides ? texts.linesBecomeComments : nothing;
    return html`${isAlone ? nothing : partitionTable(this.#columns)}
      <h3>${texts.withAnotherProtocol}</h3>
      ${isAlone ? nothing : [this.#table(), this.#excludedTemplate(), this.#skippedTemplate()]}
      <p class=${isAlone ? "" : "dim"} role="status">
        ${this.#over ? done : texts.playingTheOthers}
      </p>
      ${bugsTemplate(this.#deps)}`;
  }

  /** One sentence for each reason, with all the protocols that have it. */
  #excludedTemplate(): TemplateResult[] {
    return [...this.#excluded].map(
      ([reason, titles]) => html`<p class="dim">${texts.couldNotApply(titles, reason)}</p>`,
    );
  }

  #skippedTemplate(): TemplateResult | typeof nothing {
    const clauses = new Set(this.#columns.flatMap(({ claims }) => claims.skipped));
    if (clauses.size === 0) return nothing;
    return html`<details class="dim">
      <summary>${texts.whatIsNotCompared}</summary>
      ${[...clauses].map((clause) => html`<p>${clause}</p>`)}
    </details>`;
  }

  #moreButtons(hasOtherRows: boolean): TemplateResult {
    const addProtocols = (): void => {
      this.#over = false;
      // The button is about to go, and the focus must stay in the dialog.
      this.#deps.shell.root.querySelector<HTMLElement>(".costs-box")?.focus();
      void this.#addProtocols(Infinity);
    };
    const toggleRows = (): void => {
      this.#showsAllRows = !this.#showsAllRows;
      this.#deps.shell.requestUpdate();
    };
    const rows = html`<button
      class="button"
      aria-expanded=${this.#showsAllRows}
      @click=${toggleRows}
    >
      ${this.#showsAllRows ? texts.fewerFigures : texts.allFigures}
    </button>`;
    const protocols = html`<button class="button" @click=${addProtocols}>
      ${texts.compareOthers}
    </button>`;
    return html`<div class="dialog-tools costs-more">
      ${hasOtherRows ? rows : nothing} ${this.#over && this.#rest.length > 0 ? protocols : nothing}
    </div>`;
  }

  #table(): TemplateResult {
    const { main, others } = costRows(this.#columns);
    const rows = this.#showsAllRows ? [...main, ...others] : main;
    return html`<p>${texts.protocolsHelp(clockText(this.#untilUs))}</p>
      <div class="costs-box">
        <table class="costs">
          <thead>
            <tr>
              <td></td>
              ${this.#columns.map(({ title }) => html`<th scope="col">${title}</th>`)}
            </tr>
            <tr class="costs-doors">
              <td></td>
              ${this.#columns.map((column) => html`<td>${columnButtons(this.#deps, column)}</td>`)}
            </tr>
          </thead>
          <tbody>
            ${rows.map(
              ({ label, value }) =>
                html`<tr>
                  <th scope="row">${label}</th>
                  ${this.#columns.map((column) => html`<td>${value(column)}</td>`)}
                </tr>`,
            )}
          </tbody>
        </table>
      </div>
      ${this.#moreButtons(others.length > 0)}`;
  }
}

/** Opens another run beside this one. */
function sideBySide(deps: ProtocolsDeps, other: Other): void {
  deps.dialogs.close();
  deps.fork.beside(other);
}

/** A form that compares this run with the same run with one bug toggled. */
function bugsTemplate(deps: ProtocolsDeps): TemplateResult | typeof nothing {
  const declaration = deps.run.session?.read((engine) => engine.declaration());
  if (declaration === undefined || declaration.bugs.length === 0) return nothing;
  const on = deps.run.view?.description.bugs ?? [];
  const bugs = declaration.bugs.toSorted(
    (a, b) => Number(on.includes(b.name)) - Number(on.includes(a.name)),
  );
  const open = (event: Event): void => {
    event.preventDefault();
    const form = event.currentTarget;
    const chosen = form instanceof HTMLFormElement ? new FormData(form).get("mistake") : null;
    const bug = bugs.find(({ name }) => name === chosen);
    if (bug) sideBySide(deps, withBugToggled(deps.run, bug.name));
  };
  return html`<h3>${texts.bugsHeading}</h3>
    <form class="dialog-tools" @submit=${open}>
      <select class="mistake" name="mistake" aria-label=${texts.bugLabel}>
        ${bugs.map(
          ({ name, about }) =>
            html`<option value=${name}>
              ${on.includes(name) ? texts.withoutIt : texts.withIt} ${name}: ${about}
            </option>`,
        )}
      </select>
      <button class="button">${texts.sideBySide}</button>
    </form>`;
}

function columnButtons(deps: ProtocolsDeps, column: Column): TemplateResult {
  const { title, switched } = column;
  if (switched === undefined) return html`<span class="dim">${texts.thisRunHeading}</span>`;
  const name = protocolIn(switched.text);
  const derive = (text: string): string | undefined =>
    trySwitch(() => guarded(() => Simulator.switched(text, name)))?.text;
  const other = { title, text: switched.text, within: texts.underProtocol(title), derive };
  return html`<div class="costs-buttons">
    <button
      class="button"
      aria-label=${texts.sideBySideWith(title)}
      @click=${() => sideBySide(deps, other)}
    >
      ${texts.sideBySide}
    </button>
    ${switchButton(deps, column)}
  </div>`;
}

function switchButton(deps: ProtocolsDeps, { title, switched }: Column): TemplateResult {
  if (switched === undefined) return html`<span class="dim">${texts.thisRunHeading}</span>`;
  const choose = (): void => {
    deps.dialogs.close();
    deps.edits.replace(switched.text);
    const aside = switched.aside.length;
    deps.toast.show(
      aside === 0 ? texts.nowProtocol(title) : texts.nowProtocolAside(title, aside),
      true,
    );
  };
  return html`<button class="button" aria-label=${texts.switchTo(title)} @click=${choose}>
    ${texts.switchProtocol}
  </button>`;
}

const nextTask = (): Promise<void> => new Promise((resolve) => window.setTimeout(resolve));

function trySwitch<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch (error: unknown) {
    if (error instanceof Refused) return undefined;
    throw error;
  }
}

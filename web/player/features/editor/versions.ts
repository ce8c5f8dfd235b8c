// The dialog that lists the versions of what the user has typed, and restores or deletes one.

import * as texts from "#texts";
import { css, html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import {
  addVersions,
  forget,
  SCENARIO,
  slotsOf,
  UNDATED,
  versionsOf,
} from "../../../shared/versions.js";
import type { Version } from "../../../shared/versions.js";
import type { Dialogs } from "../../controls/dialogs.js";
import type { Opener } from "../../controls/opener.js";
import { codeOf } from "../../scenario/program.js";
import { scenarioSlot } from "../../scenario/slot.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { Shell } from "../../session/shell.js";
import type { ScriptPane } from "./script.js";

export interface VersionListDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly dialogs: Dialogs;
  readonly opener: Opener;
  readonly script: ScriptPane;
}

/** The versions of one text. */
interface Group {
  readonly title: string;
  readonly slots: readonly [string, ...string[]];
  readonly versions: readonly Version[];
  restore(text: string): void;
}

/** How many of a version's lines tell it from the text on screen. */
const SHOWN_LINES = 4;

export class VersionList {
  readonly #deps: VersionListDeps;
  readonly #isCode: boolean;
  readonly #onScreen: string;
  readonly #groups: readonly Group[];
  /** These can be brought back until the dialog is closed. */
  readonly #deleted = new Set<Version>();

  /** The subject is "code" for the program on stage. Otherwise it lists all scenarios and designs. */
  constructor(deps: VersionListDeps, subject: string) {
    const { shell, run, script } = deps;
    this.#deps = deps;
    this.#isCode = subject === "code";
    this.#onScreen = this.#isCode ? codeOf(run.scenario) : (script.typed ?? run.scenario);
    this.#groups = this.#isCode ? this.#program() : this.#scenarios();
    shell.adoptStyle(styles);
  }

  #program(): Group[] {
    const keeper = this.#deps.shell.element.codeKeeper;
    const slots = keeper?.slots;
    if (!keeper || !slots) return [];
    const restore = (code: string): void => keeper.restore(code);
    return [{ title: "", slots, versions: versionsOf(...slots), restore }];
  }

  /** Those of the scenario on stage come first, and replace it as an edit does. */
  #scenarios(): Group[] {
    const { run, script, opener } = this.#deps;
    const own = scenarioSlot(run.scenario);
    const isOnStage = (slot: string): boolean => slot === own && !run.session?.recorded;
    const latestMs = ({ slots: [slot], versions }: Group): number =>
      isOnStage(slot) ? Number.MAX_VALUE : (versions[0]?.savedMs ?? 0);
    const groups = slotsOf(SCENARIO).map((slot): Group => ({
      title: slot.slice(SCENARIO.length) || texts.versionsUntitled,
      slots: [slot],
      versions: versionsOf(slot),
      restore: (text) => (isOnStage(slot) ? script.restore(text) : opener.chooseOwn(text)),
    }));
    return groups.toSorted((a, b) => latestMs(b) - latestMs(a));
  }

  template(): TemplateResult {
    const groups = this.#groups.filter(({ versions }) => versions.length > 0);
    return html`<p>
        ${this.#isCode ? texts.versionsOfCode : texts.versionsOfScenarios}
        ${groups.length === 0 ? texts.noVersionsYet : nothing}
      </p>
      ${groups.map(
        (group) =>
          html`<section class="version-list">
            ${group.title === "" ? nothing : html`<h3>${group.title}</h3>`}
            <ul>
              ${repeat(group.versions, (version) => this.#row(group, version))}
            </ul>
          </section>`,
      )}`;
  }

  #row(group: Group, version: Version): TemplateResult {
    const { text, savedMs } = version;
    const [isDeleted, isOnScreen] = [this.#deleted.has(version), text === this.#onScreen];
    const restore = (): void => {
      this.#deps.dialogs.close();
      group.restore(text);
    };
    const facts = [
      texts.versionLength(text.trimEnd().split("\n").length),
      ...(isOnScreen ? [texts.versionOnScreen] : []),
    ];
    return html`<li>
      <p>
        <strong>${savedMs > UNDATED ? texts.dayAndTime(savedMs) : texts.undatedVersion}</strong>
        <span class="dim">${isDeleted ? texts.versionDeleted : facts.join(" · ")}</span>
      </p>
      ${isDeleted || isOnScreen ? nothing : html`<button class="button" @click=${restore}>${texts.restoreVersion}</button>`}
      <button class="plain" @click=${() => this.#toggle(group, version)}>
        ${isDeleted ? texts.undo : texts.deleteVersion}
      </button>
      ${isDeleted || isOnScreen ? nothing : this.#preview(text)}
    </li>`;
  }

  #preview(text: string): TemplateResult {
    const shown = new Set(this.#onScreen.split("\n"));
    const own = text.split("\n").filter((line) => line.trim() !== "" && !shown.has(line));
    const lines = [...own.slice(0, SHOWN_LINES), ...(own.length > SHOWN_LINES ? ["…"] : [])];
    return html`<div>
      ${own.length > 0 ? html`<pre>${lines.join("\n")}</pre>` : html`<p class="dim">${texts.versionOnlyLacks}</p>`}
      <details>
        <summary>${texts.wholeVersion}</summary>
        <pre>${text}</pre>
      </details>
    </div>`;
  }

  #toggle({ slots }: Group, version: Version): void {
    if (this.#deleted.delete(version)) addVersions(slots[0], [version]);
    else {
      this.#deleted.add(version);
      for (const slot of slots) forget(slot, [version]);
    }
    this.#deps.shell.requestUpdate();
  }
}

const styles = css`
  dialog.versions {
    width: min(680px, calc(100vw - 24px));
  }
  .version-list h3 {
    margin-bottom: 8px;
    font-size: 14px;
    font-weight: 640;
    overflow-wrap: anywhere;
  }
  .version-list li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 12px;
    padding: 10px 0;
    border-top: 1px solid var(--hb-line);
  }
  .version-list li > p {
    display: grid;
    flex: 1;
  }
  .version-list li > div {
    display: grid;
    flex-basis: 100%;
    gap: 4px;
    min-width: 0;
    font-size: 13px;
  }
  .version-list summary {
    color: var(--hb-ink-2);
    line-height: 24px;
    cursor: pointer;
  }
  .version-list pre {
    margin: 0;
    padding: 8px 12px;
    border-radius: 5px;
    background: var(--hb-sunken);
    font: 12px/18px var(--hb-mono);
    font-variant-ligatures: none;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
`;

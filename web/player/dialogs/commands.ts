// Every command of the player by name, for the palette: whatever a pointer can do, a word can.

import * as texts from "#texts";
import { html } from "lit";
import type { TemplateResult } from "lit";
import { loadActions } from "../input/actions.js";
import type { Entry, Host } from "../host.js";
import { whenFetched } from "../lazy.js";
import { PROTOCOL_NAMES } from "../../engine/builds.js";
import type { Choice, Engine } from "../../engine/interface.js";
import { flatEntries, putBackEntry } from "./menus.js";
import { neighbourPace } from "../../shared/quantities.js";
import { exportForms, saveExport } from "../export/save.js";
import { requestEntries } from "../playground/operations.js";
import { otherView } from "../views.js";

const SHOWN = 12;

/** What has been typed into the palette, and which entry is chosen. */
export class Palette {
  query = "";
  chosen = 0;

  reset(): void {
    this.query = "";
    this.chosen = 0;
  }
}

/** `also` is what else people call it. */
function own(label: string, note: string, run: () => void, also = ""): Entry {
  return { label, note, ghost: "", run, also };
}

function historyEntries(host: Host): Entry[] {
  const elsewhere = own(texts.checkAHistoryFile, "", () => host.checkHistory("elsewhere"));
  if (host.session?.recorded) return [elsewhere];
  return [elsewhere, own(texts.showWhatClientsSaw, "", () => host.checkHistory("clients"))];
}

function openStarter(host: Host): void {
  const open = ({ FIRST_STARTER }: { FIRST_STARTER: string }): void => host.loadText(FIRST_STARTER);
  whenFetched(host, import("../code/starters.js"), open);
}

/** All commands that make sense now. */
export function paletteEntries(host: Host): Entry[] {
  const clock = host.clock;
  const protocolNames = PROTOCOL_NAMES.join(" ");
  const entries: Entry[] = (host.view?.actions ?? []).map(({ label, action, key }) => ({
    label,
    note: action.startsWith("!") ? key : action,
    ghost: "",
    run: () => host.perform(action),
  }));
  entries.push(
    own(texts.newScenario, "", () => host.overlays.openDialog("new"), texts.alsoNew(protocolNames)),
    own(texts.writeYourOwnNode, "", () => openStarter(host), texts.ownNodeKeywords),
    own(texts.settings, "S", () => host.overlays.openDialog("settings"), texts.alsoSettings),
    own(clock?.playing ? texts.pause : texts.play, texts.spaceKey, () => host.togglePlay()),
    own(texts.oneEventOn, ".", () => host.step()),
    own(texts.oneEventBack, ",", () => host.stepBack()),
    own(texts.nextFlag, "Shift + →", () => host.seekFlag(1)),
    own(texts.previousFlag, "Shift + ←", () => host.seekFlag(-1)),
    own(texts.slower, "[", () => host.setPace(neighbourPace(clock?.paceUs ?? 0, -1))),
    own(texts.faster, "]", () => host.setPace(neighbourPace(clock?.paceUs ?? 0, 1))),
    own(texts.cutTheNetwork, "X", () => host.overlays.openDialog("partition")),
    own(texts.letChaosIn, "", () => host.overlays.openDialog("chaos")),
    ...(host.session?.recorded
      ? []
      : [own(texts.findABreakingSeed, "", () => host.overlays.openDialog("explore"))]),
    own(texts.clientsCommand, "K", () => host.overlays.openDialog("clients")),
    own(texts.messagesInFlight, "M", () => host.overlays.openDialog("messages")),
    ...(host.session?.recorded
      ? []
      : [own(texts.whyNotCommand, "Y", () => host.overlays.openDialog("why-not"))]),
    own(texts.whatTheSignsMean, "", () => host.overlays.openDialog("signs")),
    own(texts.viewNamed(otherView(host).name), "V", () => host.show(otherView(host).mode)),
    own(texts.talkCommand, "P", () => host.perform("!talk")),
    ...(host.lab
      ? [own(texts.whatHappenedAsAList, "E", () => host.perform("!transcript"), texts.alsoList)]
      : []),
    ...(host.lab && !host.session?.recorded
      ? [own(texts.whatItCosts, "", () => host.perform("!counters"), texts.alsoCosts)]
      : []),
    ...loadActions(host).map(({ label, action }) => own(label, "", () => host.perform(action))),
    ...(host.places.size > 0 ? [putBackEntry(host)] : []),
    own(texts.editTheText, "T", () => host.perform("!text")),
    own(texts.languageReference, "", () => host.overlays.openDialog("reference")),
    own(texts.undoLastChange, texts.controlZ, () => host.undo()),
    own(
      texts.otherProtocolCommand,
      "",
      () => host.overlays.openDialog("protocols"),
      texts.alsoProtocols,
    ),
    own(texts.anotherSeed, "", () => host.anotherSeed()),
    own(host.fork.other ? texts.closeTheFork : texts.forkHere, "D", () => host.perform("!fork")),
    own(texts.selfTestCommand, "", () => host.overlays.openDialog("self-test")),
    own(texts.shareCommand, "", () => host.overlays.openDialog("share"), texts.alsoShare),
    ...(host.session?.recorded
      ? []
      : exportForms().map(({ form, label, extension }) =>
          own(label, `.${extension}`, () => {
            host.whenOpen(() => host.say(saveExport(host, form, extension)));
          }),
        )),
    own(texts.chooseAnotherRun, "", () => host.openCatalogue()),
    own(texts.openRecordingOrText, "", () => host.chooseRecording()),
    ...(host.lab ? historyEntries(host) : []),
    own(texts.themeCommand, "", () => host.cycleTheme()),
    own(texts.keysAndHelp, "?", () => host.overlays.openDialog("help"), texts.keyboard),
    ...requestEntries(host),
  );
  const ask = (of: (engine: Engine) => Choice[]): Choice[] => host.session?.read(of) ?? [];
  const network = ask((engine) => engine.network_menu());
  entries.push(...flatEntries(host, network, texts.theNetwork));
  for (const node of host.stage?.names ?? [])
    entries.push(...flatEntries(host, host.session?.menu(node) ?? [], node));
  for (const { a, b } of host.stage?.picture?.links ?? []) {
    const choices = ask((engine) => engine.link_menu(a, b));
    entries.push(...flatEntries(host, choices, `${a} – ${b}`));
  }
  return entries;
}

/** Entries that have all words of a query; those that begin with it first. */
export function filterEntries(entries: readonly Entry[], query: string): Entry[] {
  const words = query
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== "");
  const found = entries.filter(({ label, note, also = "" }) => {
    const text = `${label} ${note} ${also}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
  const first = words[0] ?? "";
  const begins = ({ label }: Entry): number => Number(label.toLowerCase().startsWith(first));
  return found.toSorted((a, b) => begins(b) - begins(a));
}

/** Field and list of the palette. */
export function paletteTemplate(
  host: Host,
  palette: Palette,
  entries: readonly Entry[],
): TemplateResult {
  const found = filterEntries(entries, palette.query).slice(0, SHOWN);
  const chosen = Math.min(palette.chosen, Math.max(0, found.length - 1));
  const run = (entry: Entry | undefined): void => {
    if (entry === undefined) return;
    host.overlays.closeDialog();
    entry.run();
  };
  const onKey = (event: KeyboardEvent): void => {
    const move = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
    if (event.key === "Enter") run(found[chosen]);
    else if (move === 0) return;
    else palette.chosen = (chosen + move + found.length) % Math.max(1, found.length);
    event.preventDefault();
    host.requestUpdate();
  };
  return html`<input
      class="palette-field"
      role="combobox"
      aria-expanded="true"
      aria-controls="palette-list"
      aria-activedescendant=${found.length > 0 ? `palette-${chosen}` : ""}
      aria-label=${texts.command}
      placeholder=${texts.commandExamples}
      autocomplete="off"
      spellcheck="false"
      .value=${palette.query}
      @input=${(event: Event) => {
        if (event.target instanceof HTMLInputElement) palette.query = event.target.value;
        palette.chosen = 0;
        host.requestUpdate();
      }}
      @keydown=${onKey}
    />
    <div id="palette-list" class="choices" role="listbox" aria-label=${texts.commands}>
      ${found.map(
        (entry, k) =>
          html`<div
            id="palette-${k}"
            role="option"
            class="choice"
            aria-selected=${k === chosen}
            @click=${() => run(entry)}
          >
            <span
              >${entry.label}${
                entry.warns ? html` <span class="beyond">${texts.notTolerated}</span>` : ""
              }</span
            ><span class="dim mono">${entry.note}</span>
          </div>`,
      )}
    </div>
    <p class="dim" aria-live="polite">${found[chosen]?.about ?? ""}</p>
    ${found.length === 0 ? html`<p>${texts.noCommandHasTheseWords}</p>` : ""}`;
}

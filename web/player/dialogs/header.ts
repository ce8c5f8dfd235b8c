// The playground's header: the logo, the scenario's title (which opens the catalogue), its protocol
// and seed, and the buttons for sharing, the theme and help. On a phone, most buttons move into a
// menu.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../../shared/icons.js";
import { titleIn } from "../../shared/scenario-title.js";
import { newScenarioButton } from "../playground/buttons.js";
import { otherView, viewSwitch } from "../views.js";
import type { Entry } from "./menus.js";
import { checkHistoryFile } from "../history-check.js";
import type { CurrentRun } from "../current-run.js";
import type { Actions } from "../input/actions.js";
import type { Edits } from "../input/edits.js";
import type { Opener } from "../opener.js";
import type { Preferences } from "../preferences.js";
import type { Shell } from "../shell.js";
import type { Views } from "../views.js";
import type { ContextMenus } from "./context-menus.js";
import type { Dialogs } from "./dialogs.js";
import type { Menus } from "./menus.js";

export interface HeaderDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly preferences: Preferences;
  readonly dialogs: Dialogs;
  readonly menus: Menus;
  readonly contextMenus: ContextMenus;
  readonly opener: Opener;
  readonly edits: Edits;
  readonly views: Views;
  readonly actions: Actions;
}

export function headerTemplate(deps: HeaderDeps): TemplateResult {
  const description = deps.run.view?.description;
  const title = description?.title ?? titleIn(deps.run.scenario) ?? "";
  const recorded = deps.run.session?.recorded ?? false;
  return html`<header class="head">
    ${
      deps.shell.site
        ? nothing
        : html`<a class="brand" href="./" aria-label=${texts.homePage}
            >${icons.mark}<span>${texts.productName}</span></a
          >`
    }
    <div class="naming">
      <p class="protocol-name">${description?.protocol.title ?? ""}</p>
      <h1>
        <button
          class="title"
          aria-haspopup="menu"
          aria-label=${texts.titleButton(title === "" ? texts.untitledRun : title)}
          @click=${() => void deps.opener.openCatalogue()}
        >
          <span>${title === "" ? texts.untitledRun : title}</span>${icons.chevron}
        </button>
      </h1>
    </div>
    <div class="made-of"><p>${subtitleTemplate(deps)}</p></div>
    <div class="head-tools">
      ${viewSwitch(deps.views)} ${newScenarioButton(deps.dialogs)}
      <button
        class="button share"
        aria-label=${texts.shareThisRun}
        title=${recorded ? texts.sendTheFile : ""}
        ?disabled=${description === undefined || recorded}
        @click=${() => deps.dialogs.open("share")}
      >
        <span>${texts.share}</span><span class="wide-only">${texts.shareWhat}</span>
      </button>
      <button
        class="icon-button wide-only"
        ?hidden=${deps.shell.site}
        aria-label=${texts.themeButton}
        title=${texts.lightOrDark}
        @click=${() => deps.preferences.cycleTheme()}
      >
        ${icons.theme}
      </button>
      <button
        class="icon-button wide-only help"
        aria-label=${texts.keysAndHelp}
        title=${texts.keysAndHelp}
        @click=${() => deps.dialogs.open("help")}
      >
        ?
      </button>
      <button
        class="icon-button phone-only"
        aria-label=${texts.more}
        aria-haspopup="menu"
        @click=${(event: Event) => openMore(deps, event)}
      >
        ${icons.more}
      </button>
    </div>
  </header>`;
}

/** The subtitle, such as "Raft · 5 nodes · seed 7". The protocol's name opens the settings. */
function subtitleTemplate(deps: HeaderDeps): TemplateResult {
  const subtitle = deps.run.view?.description.subtitle ?? "";
  const recorded = deps.run.session?.recorded ?? false;
  const [protocol = "", ...rest] = subtitle.split(" · ");
  const isFixed = subtitle === "" || recorded;
  return html`${
      isFixed
        ? nothing
        : html`<button
            class="plain protocol"
            title=${texts.settings}
            @click=${() => deps.dialogs.open("settings")}
          >
            ${protocol}
          </button>`
    }<span class="seed"
      ><span>${isFixed ? subtitle : rest.join(" · ")}</span
      ><button
        class="icon-button tiny"
        title=${recorded ? texts.recordingIsReadOnly : texts.anotherSeed}
        aria-label=${texts.anotherSeed}
        ?disabled=${isFixed}
        @click=${() => deps.edits.anotherSeed()}
      >
        ${icons.again}
      </button></span
    >`;
}

function entry(label: string, run: () => void): Entry {
  return { label, note: "", ghost: "", run };
}

function openMore(deps: HeaderDeps, event: Event): void {
  const other = otherView(deps.views);
  const box =
    event.currentTarget instanceof Element
      ? event.currentTarget.getBoundingClientRect()
      : undefined;
  deps.menus.open({
    title: deps.run.view?.description.subtitle ?? texts.thisRunHeading,
    kind: "actions",
    x: box?.left ?? 0,
    y: box?.bottom ?? 0,
    entries: [
      entry(texts.viewNamed(other.name), () => deps.views.show(other.mode)),
      entry(texts.newScenario, () => deps.dialogs.open("new")),
      entry(texts.anotherSeed, () => deps.edits.anotherSeed()),
      entry(texts.sameFaultsOtherProtocol, () => deps.dialogs.open("protocols")),
      entry(texts.networkMenu, () => deps.contextMenus.openNetwork()),
      entry(texts.clientsMenu, () => deps.dialogs.open("clients")),
      entry(texts.shareAndExportMenu, () => deps.dialogs.open("share")),
      entry(texts.openARecordingMenu, () => deps.opener.pickFile()),
      entry(texts.checkAHistoryMenu, () => checkHistoryFile(deps.shell)),
      entry(texts.eventLog, () => deps.actions.perform("!transcript")),
      entry(texts.projectorMenu, () => deps.actions.perform("!talk")),
      entry(texts.allCommands, () => deps.dialogs.open("palette")),
      entry(texts.themeMenu, () => deps.preferences.cycleTheme()),
      entry(texts.legend, () => deps.dialogs.open("signs")),
      entry(texts.keysAndHelp, () => deps.dialogs.open("help")),
    ],
  });
}

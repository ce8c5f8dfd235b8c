// The lab's header: mark, title of the run with the catalogue behind it, what it is made of,
// share, theme, help. On a phone the rest stands behind "⋯".

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { Entry, Host } from "../host.js";
import * as icons from "../../shared/icons.js";
import { titleIn } from "../../shared/scenario-title.js";
import { newScenarioButton } from "../playground/buttons.js";
import { otherView, viewSwitch } from "../views.js";

export function headerTemplate(host: Host, scenario: string): TemplateResult {
  const description = host.view?.description;
  const title = description?.title ?? titleIn(scenario) ?? "";
  const recorded = host.session?.recorded ?? false;
  return html`<header class="head">
    ${
      host.site
        ? nothing
        : html`<a class="brand" href="./" aria-label=${texts.firstPage}
            >${icons.mark}<span>${texts.productName}</span></a
          >`
    }
    <div class="naming">
      <p class="protocol-name">${description?.protocol.title ?? ""}</p>
      <h1>
        <button
          class="title"
          aria-haspopup="menu"
          aria-label=${texts.chooseAnotherRunThan(title === "" ? texts.aRun : title)}
          @click=${() => host.openCatalogue()}
        >
          <span>${title === "" ? texts.aRun : title}</span>${icons.chevron}
        </button>
      </h1>
    </div>
    <div class="made-of"><p>${madeOf(host)}</p></div>
    <div class="head-tools">
      ${viewSwitch(host)} ${newScenarioButton(host)}
      <button
        class="button share"
        aria-label=${texts.shareThisRun}
        title=${recorded ? texts.sendTheFile : ""}
        ?disabled=${description === undefined || recorded}
        @click=${() => host.overlays.openDialog("share")}
      >
        <span>${texts.share}</span><span class="wide-only">${texts.shareWhat}</span>
      </button>
      <button
        class="icon-button wide-only"
        ?hidden=${host.site}
        aria-label=${texts.themeButton}
        title=${texts.lightOrDark}
        @click=${() => host.cycleTheme()}
      >
        ${icons.theme}
      </button>
      <button
        class="icon-button wide-only help"
        aria-label=${texts.keysAndHelp}
        title=${texts.keysAndHelp}
        @click=${() => host.overlays.openDialog("help")}
      >
        ?
      </button>
      <button
        class="icon-button phone-only"
        aria-label=${texts.more}
        aria-haspopup="menu"
        @click=${(event: Event) => openMore(host, event)}
      >
        ${icons.more}
      </button>
    </div>
  </header>`;
}

/** "Raft · 5 nodes · seed 7": the protocol leads to its settings. */
function madeOf(host: Host): TemplateResult {
  const subtitle = host.view?.description.subtitle ?? "";
  const recorded = host.session?.recorded ?? false;
  const [protocol = "", ...rest] = subtitle.split(" · ");
  const isFixed = subtitle === "" || recorded;
  return html`${
      isFixed
        ? nothing
        : html`<button
            class="plain protocol"
            title=${texts.settings}
            @click=${() => host.overlays.openDialog("settings")}
          >
            ${protocol}
          </button>`
    }<span class="seed"
      ><span>${isFixed ? subtitle : rest.join(" · ")}</span
      ><button
        class="icon-button tiny"
        title=${recorded ? texts.recordedRunWatched : texts.anotherSeed}
        aria-label=${texts.anotherSeed}
        ?disabled=${isFixed}
        @click=${() => host.anotherSeed()}
      >
        ${icons.again}
      </button></span
    >`;
}

function entry(label: string, run: () => void): Entry {
  return { label, note: "", ghost: "", run };
}

function openMore(host: Host, event: Event): void {
  const other = otherView(host);
  const box =
    event.currentTarget instanceof Element
      ? event.currentTarget.getBoundingClientRect()
      : undefined;
  host.overlays.openMenu({
    title: host.view?.description.subtitle ?? texts.thisRunHeading,
    kind: "actions",
    x: box?.left ?? 0,
    y: box?.bottom ?? 0,
    entries: [
      entry(texts.viewNamed(other.name), () => host.show(other.mode)),
      entry(texts.newScenario, () => host.overlays.openDialog("new")),
      entry(texts.anotherSeed, () => host.anotherSeed()),
      entry(texts.sameFaultsOtherProtocol, () => host.overlays.openDialog("protocols")),
      entry(texts.networkMenu, () => host.overlays.openNetworkMenu()),
      entry(texts.clientsMenu, () => host.overlays.openDialog("clients")),
      entry(texts.takeItWithYouMenu, () => host.overlays.openDialog("share")),
      entry(texts.openARecordingMenu, () => host.chooseRecording()),
      entry(texts.checkAHistoryMenu, () => host.checkHistory("elsewhere")),
      entry(texts.whatHappenedAsAList, () => host.perform("!transcript")),
      entry(texts.talkMenu, () => host.perform("!talk")),
      entry(texts.allCommands, () => host.overlays.openDialog("palette")),
      entry(texts.themeMenu, () => host.cycleTheme()),
      entry(texts.whatTheSignsMean, () => host.overlays.openDialog("signs")),
      entry(texts.keysAndHelp, () => host.overlays.openDialog("help")),
    ],
  });
}

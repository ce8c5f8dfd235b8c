// The menu or dialog that lies over the player: opening, closing, where the focus returns,
// and the clock that holds meanwhile. One of each at most.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { Palette } from "./commands.js";
import { dialogTemplate, serversOf } from "./dialogs.js";
import type { DialogBody, DialogState } from "./dialogs.js";
import { loadCatalogue } from "../../engine/catalogue.js";
import type { ChaosForm } from "./chaos.js";
import type { Explanation } from "../explain/explanation.js";
import type { Exploration } from "../search/explore.js";
import type { DialogKind, Entry, Host, MenuState, OverlayDoor, Place } from "../host.js";
import {
  choiceEntries,
  explainingEntries,
  menuTemplate,
  placeMenu,
  putBackEntry,
} from "./menus.js";
import { aboutNode } from "../panels/fault-notes.js";
import { SideList, sidesOf } from "../input/partition.js";
import { isClient, requestEntriesOf } from "../playground/operations.js";
import { messageName } from "../../shared/quantities.js";
import { SelfTest } from "./self-test.js";
import { whenBuilt } from "../../engine/when-built.js";
import type { Protocols } from "../compare/protocols.js";
import type { ExportDialog } from "../export/export-dialog.js";

/** Dialogs that would change a run, or give it away as a link. */
const CHANGING: readonly DialogKind[] = [
  "partition",
  "chaos",
  "explore",
  "share",
  "self-test",
  "protocols",
  "settings",
];
/** Dialogs that explain a run. */
const EXPLAINING: readonly DialogKind[] = ["event", "why-not", "inspect"];
/** Dialogs whose code is fetched when they are first opened, and that keep no state once closed. */
const FETCHED: Partial<Record<DialogKind, (host: Host, subject: string) => Promise<DialogBody>>> = {
  new: async (host) => {
    await whenBuilt();
    return new (await import("../playground/new-scenario.js")).NewScenario(host);
  },
  settings: async (host) => new (await import("../playground/settings.js")).Settings(host),
  parameters: async (host) => new (await import("../load/controls.js")).Controls(host),
  traces: async (host) => new (await import("../load/traces.js")).Traces(host),
  reference: async (host, subject) =>
    new (await import("../playground/reference.js")).Reference(host, subject),
  clients: async (host, subject) =>
    new (await import("../playground/request-form.js")).RequestForm(host, subject),
};
/** These need no run, so they also open when the scenario has an error. */
const WITHOUT_RUN: readonly DialogKind[] = ["new", "reference"];
/** A longer message body is cut off in its menu. The event's dialog shows it all. */
const BODY_IN_MENU = 300;
const NOWHERE = { x: 80, y: 120 };

/** Menus and dialogs of one player. */
export class Overlays implements OverlayDoor {
  readonly #host: Host;
  readonly #sides = new SideList();
  readonly #palette = new Palette();
  #body: DialogBody | undefined;
  #focusedBody: DialogBody | undefined;
  #chaos: ChaosForm | undefined;
  #exploration: Exploration | undefined;
  #explanation: Explanation | undefined;
  #protocols: Protocols | undefined;
  #exportDialog: ExportDialog | undefined;
  readonly #selfTest = new SelfTest();
  #menu: MenuState | undefined;
  #placed: MenuState | undefined;
  #dialog: DialogState | undefined;
  #returnFocus: Element | null = null;

  constructor(host: Host) {
    this.#host = host;
  }

  /** Whether something lies over the player. */
  get open(): boolean {
    return this.#menu !== undefined || this.#dialog !== undefined;
  }

  /** After the page has been rendered: places the menu, shows the dialog as modal. */
  rendered(root: ShadowRoot): void {
    if (this.#menu !== this.#placed) {
      this.#placed = this.#menu;
      if (this.#menu) placeMenu(root, this.#menu, this.#host.phone);
    }
    const dialog = root.querySelector("dialog");
    if (dialog && !dialog.open) {
      dialog.showModal();
      dialog.querySelector<HTMLElement>(".palette-field")?.focus();
    }
    // A fetched body arrives too late for the browser's own autofocus.
    if (this.#body !== this.#focusedBody) {
      this.#focusedBody = this.#body;
      dialog?.querySelector<HTMLElement>("[autofocus]")?.focus();
    }
  }

  openMenu(menu: MenuState): void {
    this.#returnFocus ??= this.#host.root.activeElement;
    this.#host.clock?.hold("menu");
    this.#menu = menu;
    this.#host.requestUpdate();
  }

  openStep(entry: Entry): void {
    if (this.#menu === undefined || entry.steps === undefined) return;
    const back = { ...this.#menu, focus: entry.label };
    const before = {
      label: texts.stepBackInMenu,
      note: "",
      ghost: "",
      run: () => this.openMenu(back),
    };
    this.openMenu({
      ...this.#menu,
      title: `${this.#menu.title} · ${entry.label}`,
      entries: [before, ...entry.steps],
      back,
      focus: entry.steps[0]?.label ?? "",
    });
  }

  closeMenu(): void {
    this.#menu = undefined;
    this.#host.hideGhost();
    this.#host.clock?.release("menu");
    this.#giveFocusBack();
  }

  openDialog(kind: DialogKind, subject = ""): void {
    if (WITHOUT_RUN.includes(kind) && this.#host.stage) this.#openDialog(kind, subject);
    else this.#host.whenOpen(() => this.#openDialog(kind, subject));
  }

  #openDialog(kind: DialogKind, subject: string): void {
    if (this.#host.session?.recorded && CHANGING.includes(kind)) {
      this.#host.say(texts.recordedRunWatched);
      return;
    }
    this.#returnFocus ??= this.#host.root.activeElement;
    // The controls are for changing a run while it plays.
    if (kind === "parameters") this.#host.clock?.release("dialog");
    else this.#host.clock?.hold("dialog");
    this.#dialog = { kind, subject };
    this.#body = undefined;
    const body = FETCHED[kind]?.(this.#host, subject);
    if (body) this.#fill(this.#show(body));
    if (kind === "palette") this.#palette.reset();
    if (kind === "partition") {
      this.#sides.preset(serversOf(this.#host), this.#leader(), this.#parted());
    }
    if (EXPLAINING.includes(kind)) this.#fill(this.#explain());
    if (kind === "chaos") this.#fill(this.#letChaosIn());
    if (kind === "explore") this.#fill(this.#explore());
    if (kind === "protocols") this.#fill(this.#playOthers());
    if (kind === "share") this.#fill(this.#take());
    if (kind === "self-test") void this.#selfTest.run(this.#host);
    this.#host.requestUpdate();
  }

  /** What the dialog that has just been opened shows has to be fetched; without it none stays. */
  #fill(fetched: Promise<void>): void {
    const dialog = this.#dialog;
    fetched.catch((error: unknown) => {
      console.error("happens-before: could not load the dialog", error);
      if (this.#dialog !== dialog) return;
      this.closeDialog();
      this.#host.say(texts.dialogNotFetched);
    });
  }

  async #show(fetched: Promise<DialogBody>): Promise<void> {
    const dialog = this.#dialog;
    const body = await fetched;
    if (dialog === this.#dialog) this.#body = body;
    this.#host.requestUpdate();
  }

  async #explain(): Promise<void> {
    const { Explanation } = await import("../explain/explanation.js");
    this.#explanation = new Explanation(this.#host);
    this.#host.requestUpdate();
    await this.#explanation.fetchSource();
  }

  async #letChaosIn(): Promise<void> {
    this.#host.clock?.settle();
    const { ChaosForm } = await import("./chaos.js");
    this.#chaos = new ChaosForm(this.#host.view?.text ?? "", this.#host.session?.time ?? 0);
    this.#host.requestUpdate();
  }

  async #explore(): Promise<void> {
    const { Exploration } = await import("../search/explore.js");
    this.#exploration = new Exploration();
    this.#host.requestUpdate();
  }

  async #playOthers(): Promise<void> {
    await whenBuilt();
    const { Protocols } = await import("../compare/protocols.js");
    const protocols = new Protocols();
    this.#protocols = protocols;
    await protocols.play(this.#host);
  }

  async #take(): Promise<void> {
    const { session } = this.#host;
    if (session === undefined) return;
    session.clock.settle();
    const { ExportDialog } = await import("../export/export-dialog.js");
    this.#exportDialog = new ExportDialog(this.#host, session);
    this.#host.requestUpdate();
    await this.#exportDialog.open();
  }

  closeDialog(): void {
    this.#body = undefined;
    this.#protocols?.stop();
    this.#protocols = undefined;
    this.#chaos = undefined;
    this.#exploration?.stop();
    this.#exploration = undefined;
    this.#explanation = undefined;
    this.#exportDialog?.stop();
    this.#exportDialog = undefined;
    this.#host.root.querySelector("dialog")?.close();
    this.#dialog = undefined;
    this.#host.clock?.release("dialog");
    this.#giveFocusBack();
  }

  openNodeMenu(name: string, at?: Place): void {
    this.#host.whenOpen(() => this.#openNodeMenu(name, at));
  }

  #openNodeMenu(name: string, at?: Place): void {
    const { stage, session } = this.#host;
    const place = stage?.picture?.nodes.find((node) => node.name === name);
    const beside = place && stage?.toPage({ x: place.x + place.r + 12, y: place.y - place.r });
    const entries = choiceEntries(this.#host, session?.menu(name) ?? []);
    const requests = requestEntriesOf(this.#host, name);
    if (isClient(name)) entries.unshift(...requests);
    else entries.push(...requests);
    const move = (): void => this.#host.moveNode(name);
    if (stage?.hasMovableNodes) {
      entries.push({
        label: texts.move,
        note: "",
        ghost: "",
        about: texts.moveNodeHelp,
        run: move,
      });
    }
    entries.push(...explainingEntries(this.#host, name));
    if (place?.server === true) {
      const run = (): void => this.openDialog("inspect", name);
      entries.push({ label: texts.whatItKnowsMenu, note: "", ghost: "", run });
    }
    const [, role = ""] = (stage?.label(name) ?? "").split(", ");
    const title = role === "" ? name : `${name} · ${role}`;
    const about = aboutNode(this.#host, name);
    this.openMenu({ title, about, kind: "actions", entries, ...(at ?? beside ?? NOWHERE) });
  }

  openLinkMenu(a: string, b: string, at?: Place): void {
    this.#host.whenOpen(() => this.#openLinkMenu(a, b, at));
  }

  #openLinkMenu(a: string, b: string, at?: Place): void {
    const { stage, session } = this.#host;
    const actions = session?.read((engine) => engine.link_menu(a, b)) ?? [];
    const entries = choiceEntries(this.#host, actions);
    const place = at ?? stage?.middleOf(a, b) ?? NOWHERE;
    this.openMenu({ title: texts.linkBetween(a, b), kind: "actions", entries, ...place });
  }

  openNetworkMenu(at?: Place): void {
    this.#host.whenOpen(() => {
      const choices = this.#host.session?.read((engine) => engine.network_menu()) ?? [];
      const entries = choiceEntries(this.#host, choices);
      if (this.#parted().length > 0) {
        // What dragging the wall's end does, for those who cannot drag.
        const run = (): void => this.openDialog("partition");
        const after = entries.findIndex(({ steps }) => steps !== undefined);
        const moves = { label: texts.moveTheWall, note: "", ghost: "", run };
        entries.splice(after < 0 ? entries.length : after, 0, moves);
      }
      if (this.#host.places.size > 0) entries.push(putBackEntry(this.#host));
      this.openMenu({ title: texts.theNetwork, kind: "actions", entries, ...(at ?? NOWHERE) });
    });
  }

  openMessageMenu(id: number, at?: Place): void {
    this.#host.whenOpen(() => this.#openMessageMenu(id, at));
  }

  #openMessageMenu(id: number, at?: Place): void {
    const actions = this.#host.session?.read((engine) => engine.message_menu(id)) ?? [];
    const [first] = actions;
    const body = this.#bodyOf(id);
    if (first === undefined) {
      if (body !== "") this.openDialog("event", `${id}`);
      return;
    }
    const entries = choiceEntries(this.#host, actions);
    if (!this.#host.session?.recorded) {
      const run = (): void => this.openDialog("event", `${id}`);
      entries.push({ label: texts.whyWasItSent, note: "", ghost: "", run });
    }
    this.openMenu({
      title: messageName(first.action),
      about: body.length > BODY_IN_MENU ? `${body.slice(0, BODY_IN_MENU)}…` : body,
      kind: "actions",
      entries,
      ...(at ?? NOWHERE),
    });
  }

  /** Only the messages of users' own nodes have a body. */
  #bodyOf(message: number): string {
    return this.#host.session?.read((engine) => engine.event_text(message)) ?? "";
  }

  async openCatalogue(choose: (name: string, text: string) => void): Promise<void> {
    const catalogue = await loadCatalogue();
    const box = this.#host.root.querySelector(".title")?.getBoundingClientRect();
    this.openMenu({
      title: texts.chooseARun,
      kind: "catalogue",
      about: this.#host.phone ? "" : texts.typeAWordToGoThere,
      x: box?.left ?? 16,
      y: (box?.bottom ?? 48) + 4,
      entries: catalogue.map((entry, k, all) => ({
        label: entry.title,
        note: entry.about,
        ghost: "",
        ...(entry.tab === all[k - 1]?.tab ? {} : { heading: entry.tab }),
        run: () => choose(entry.name, entry.text),
      })),
    });
  }

  template(): TemplateResult {
    const parts = {
      body: this.#body,
      sides: this.#sides,
      palette: this.#palette,
      chaos: this.#chaos,
      exploration: this.#exploration,
      explanation: this.#explanation,
      protocols: this.#protocols,
      exportDialog: this.#exportDialog,
      selfTest: this.#selfTest,
    };
    return html`${this.#menu ? menuTemplate(this.#host, this.#menu) : nothing}
    ${this.#dialog ? dialogTemplate(this.#host, this.#dialog, parts) : nothing}`;
  }

  #giveFocusBack(): void {
    const to = this.#returnFocus;
    this.#returnFocus = null;
    if (to instanceof HTMLElement || to instanceof SVGElement) to.focus({ preventScroll: true });
    this.#host.requestUpdate();
  }

  /** Who stands behind the wall. */
  #parted(): readonly string[] {
    const { picture, wall } = this.#host.stage ?? {};
    return picture && wall ? sidesOf(picture, wall)[0] : [];
  }

  /** Whom "leader" means now, as the bar of actions says. */
  #leader(): string {
    const actions = this.#host.view?.actions ?? [];
    return actions.find(({ action }) => action.endsWith(" leader"))?.resolved ?? "";
  }
}

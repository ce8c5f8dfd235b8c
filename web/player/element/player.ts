// The element of the full player. It only exposes properties and methods to the page; the work is done
// by the parts that `parts.ts` creates.

import { LitElement } from "lit";
import type { PropertyValues, TemplateResult } from "lit";
import type { Clock } from "../../engine/clock.js";
import type { CheckView } from "../../engine/interface.js";
import type { LiveSession } from "../../engine/live-session.js";
import { textOfChild } from "../../engine/opening.js";
import type { Opening } from "../../engine/opening.js";
import type { Moved } from "../../engine/places.js";
import type { View } from "../../engine/view.js";
import { speakAs } from "../../texts/speech.js";
import type { Controller } from "../session/controller.js";
import type { CodeKeeper, GoalTemplates, Guide, Link, Origin } from "../session/guide.js";
import type { Tab } from "../controls/side-panel.js";
import { createParts } from "./parts.js";
import type { Parts } from "./parts.js";
import { Shell } from "../session/shell.js";
import type { LiveStage } from "../views/stage/live-stage.js";
import { styles } from "./styles.js";
import type { Timeline } from "../views/timeline/timeline.js";
import { restoreWorkspace, workspaceOf } from "./workspace.js";
import type { Workspace } from "./workspace.js";
import type { Mode } from "../controls/views.js";

export class HappensBefore extends LitElement {
  static override styles = styles;
  static override properties = {
    lab: { type: Boolean, reflect: true },
    siteLinks: { attribute: false },
    panel: { type: Boolean, reflect: true },
    scenario: { attribute: false, noAccessor: true },
  };

  declare lab: boolean;
  /** The pages of the site around the playground. The header has the first, and the menu all. */
  declare siteLinks: readonly Link[];
  /** The address of the site's gallery, if there is a site. */
  gallery: string | undefined;
  /** Stores the code that the user types, if the page does that. */
  codeKeeper: CodeKeeper | undefined;
  /** Shows the scenario, goals and checks beside the run. The playground has them on demand. */
  declare panel: boolean;

  readonly #shell: Shell = new Shell(this, () => this.performUpdate());
  readonly #parts: Parts = createParts(this.#shell);
  readonly controller: Controller = this.#parts.controller;

  constructor() {
    super();
    this.lab = false;
    this.siteLinks = [];
    this.panel = false;
  }

  // ---- The scenario and its run ----------------------------------------------------------

  get scenario(): string {
    return this.controller.scenario;
  }

  set scenario(scenario: string) {
    this.open(scenario);
  }

  /** Opens a scenario. One that cannot be played does not throw, but is shown with its errors. */
  open(scenario: string, opening?: Opening): void {
    this.#parts.opener.open(scenario, opening);
  }

  /** Opens the scenario or the recording in a file. The playground sends any other file to the page
   * in a `history` event. */
  openFile(file: File, opening?: Opening): Promise<void> {
    return this.#parts.opener.openFile(file, opening);
  }

  /** Runs a command now, or as soon as the engine has loaded and there is a run. */
  whenOpen(command: () => void): void {
    this.controller.whenOpen(command);
  }

  /** Performs an action at the current instant, by adding a line to the scenario. */
  apply(action: string): void {
    this.controller.apply(action);
  }

  /** Replaces the scenario and stays at the same instant. Undo brings the old one back. */
  edit(scenario: string): void {
    this.#parts.edits.replace(scenario);
  }

  /** How the run stands with its tasks. */
  get goals(): GoalTemplates {
    return this.#parts.goals;
  }

  get session(): LiveSession | undefined {
    return this.controller.session;
  }

  get view(): View | undefined {
    return this.#parts.run.view;
  }

  /** The file of the run, if it is a recording. */
  get recording(): File | undefined {
    return this.#parts.opener.recording;
  }

  /** The task that the run answers, if any. */
  get origin(): Origin | undefined {
    return this.#parts.opener.origin;
  }

  /** The scenario before the user's edits, if it has goals. Otherwise it is empty. */
  get original(): string {
    return this.#parts.opener.original;
  }

  /** What the editor holds that is not part of the scenario, such as a draft with errors. */
  get unappliedDraft(): string | undefined {
    return this.#parts.script.unappliedDraft;
  }

  /** What the editor holds while there is no run, because the scenario has errors. */
  get refusedDraft(): string | undefined {
    return this.session ? undefined : this.#parts.script.typed;
  }

  /** Opens the editor with a draft that was never applied. */
  reopenDraft(draft: string): void {
    this.whenOpen(() => this.#parts.script.reopen(draft));
  }

  /** The run's digest at the current instant, as 16 hex digits. */
  get digest(): string {
    return this.controller.digest;
  }

  /** The state of every check at the current instant. */
  get verdicts(): readonly CheckView[] {
    return this.controller.verdicts;
  }

  get ended(): boolean {
    return this.controller.ended;
  }

  // ---- Playback --------------------------------------------------------------------------

  /** The instant shown, in virtual µs. */
  get time(): number {
    return this.controller.time;
  }

  set time(timeUs: number) {
    this.seek(timeUs);
  }

  get clock(): Clock | undefined {
    return this.controller.clock;
  }

  play(): void {
    this.controller.play();
  }

  pause(): void {
    this.controller.pause();
  }

  seek(timeUs: number): void {
    this.controller.seek(timeUs);
  }

  step(): void {
    this.controller.step();
  }

  stepBack(): void {
    this.controller.stepBack();
  }

  /** Shows an instant that another clock dictates, such as that of the player it is compared with. */
  follow(timeUs: number, isMoving: boolean): void {
    this.#parts.loop.follow(timeUs, isMoving);
  }

  // ---- What is shown ---------------------------------------------------------------------

  get root(): ShadowRoot {
    return this.shadowRoot ?? this.attachShadow({ mode: "open" });
  }

  get stage(): LiveStage | undefined {
    return this.#parts.drawings.stage;
  }

  get timeline(): Timeline | undefined {
    return this.#parts.drawings.timeline;
  }

  /** The nodes that the user has moved, with their positions. */
  get places(): Moved {
    return this.#parts.drawings.places;
  }

  /** Whether the stage or the space-time diagram is shown. */
  get mode(): Mode {
    return this.#parts.views.mode;
  }

  show(mode: Mode): void {
    this.#parts.views.show(mode);
  }

  /** Selects the last event of a client operation in the space-time diagram. */
  showOperation(operation: number): void {
    this.#parts.views.showOperation(operation);
  }

  get workspace(): Workspace {
    return workspaceOf(this.#parts);
  }

  restoreWorkspace(workspace: Workspace): void {
    restoreWorkspace(this.#parts, workspace);
    this.requestUpdate();
  }

  get guide(): Guide | undefined {
    return this.#parts.panel.guide;
  }

  set guide(guide: Guide | undefined) {
    this.#parts.panel.setGuide(guide);
  }

  /** Selects a tab of the side panel, without opening the panel. */
  showTab(tab: Tab): void {
    this.#parts.panel.selectTab(tab);
  }

  togglePanel(open?: boolean): void {
    this.#parts.panel.toggle(open);
  }

  get isPanelOpen(): boolean {
    return this.#parts.panel.isOpen;
  }

  /** Whether the side panel fits beside the picture. Otherwise it covers the picture when open. */
  get hasRoomForPanel(): boolean {
    return this.#shell.hasRoomForPanel;
  }

  /** Closes the side panel if it covers the picture. */
  uncoverPicture(): void {
    this.#parts.panel.uncoverPicture();
  }

  toggleProjector(): void {
    this.#parts.projector.toggle();
  }

  closeDialog(): void {
    this.#parts.dialogs.close();
  }

  /** Shows a message in a toast. */
  say(message: string): void {
    this.#parts.toast.show(message);
  }

  cycleTheme(): void {
    this.#parts.preferences.cycleTheme();
  }

  /** Call this when the page has changed the player's colours. */
  readTheme(): void {
    this.#parts.loop.readTheme();
  }

  // ---- Life cycle ------------------------------------------------------------------------

  override connectedCallback(): void {
    super.connectedCallback();
    const scenario = this.hasUpdated || this.scenario !== "" ? undefined : textOfChild(this);
    if (scenario !== undefined) this.open(scenario);
    void speakAs(this).then((changed) => changed && this.requestUpdate());
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    // An element that is only being moved in the DOM is connected again by then, and keeps playing.
    queueMicrotask(() => this.isConnected || this.clock?.pause());
  }

  protected override render(): TemplateResult {
    return this.#parts.render();
  }

  /** If rendering removes, hides or disables the focused element, the focus stays in the player. */
  protected override update(changed: PropertyValues): void {
    const focused = this.shadowRoot?.activeElement;
    super.update(changed);
    if (focused && (!focused.isConnected || focused.matches(":disabled, [hidden]")))
      this.#shell.focusFrame();
  }

  protected override updated(): void {
    this.dispatchEvent(new Event("update"));
  }
}

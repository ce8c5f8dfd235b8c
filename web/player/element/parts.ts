// Creates the parts of one player and connects them. Each part is given the objects that its `Deps`
// interface names. Where a part must reach one that is created after it, it is given a callback.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { Engine } from "../../engine/interface.js";
import type { LiveSession } from "../../engine/live-session.js";
import type { Opening } from "../../engine/opening.js";
import { acceptDrops } from "../../engine/recording.js";
import { screen } from "../../engine/screen.js";
import { Surroundings } from "../../shared/surroundings.js";
import { openDataError } from "../features/answers/open.js";
import { Fork } from "../features/compare/fork.js";
import { Controller } from "../session/controller.js";
import { CurrentRun } from "../session/current-run.js";
import { DesignTab } from "../features/design/design-tab.js";
import { ContextMenus } from "../features/input/context-menus.js";
import { Dialogs } from "../controls/dialogs.js";
import type { BodyFactory, DialogKind } from "../controls/dialogs.js";
import { editingDialogs } from "./editing-dialogs.js";
import { explainingDialogs } from "./explaining-dialogs.js";
import { FocusReturn } from "../controls/focus-return.js";
import { generalDialogs } from "./general-dialogs.js";
import { headerTemplate } from "./header.js";
import { Menus } from "../controls/menus.js";
import { moreButton } from "./more-menu.js";
import { Toast } from "../controls/toast.js";
import { EngineLoader } from "../session/engine-loader.js";
import { frameTemplate } from "./frame.js";
import type { Regions } from "./frame.js";
import { ActionBar } from "./action-bar.js";
import { Actions } from "../controls/actions.js";
import { Edits } from "../controls/edits.js";
import { routeKey } from "../features/input/keyboard.js";
import { handleKey } from "../features/input/keys.js";
import { Pointer } from "../features/input/pointer.js";
import { Preview } from "../controls/preview.js";
import { Tools } from "../features/input/tools.js";
import { Opener } from "../controls/opener.js";
import { Goals } from "../features/tasks/goals.js";
import { currentGoal } from "../features/tasks/guide-pane.js";
import { PanelContent } from "./panel-content.js";
import { ScriptPane } from "../features/editor/script.js";
import { SidePanel } from "../controls/side-panel.js";
import { Playback } from "../controls/playback.js";
import { Preferences } from "../controls/preferences.js";
import { Projector } from "../features/projector/projector.js";
import { RenderLoop } from "./render-loop.js";
import type { Shell } from "../session/shell.js";
import { followSteps } from "../views/stage/cause-steps.js";
import { Drawings, NOT_MOVED } from "../views/stage/drawings.js";
import { stageState } from "./stage-state.js";
import { stageTemplate } from "./stage-template.js";
import { dockTemplate } from "./dock.js";
import { Views } from "../controls/views.js";

/** What the element's own properties and methods use. No part sees this. */
export interface Parts {
  readonly controller: Controller;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly panel: SidePanel;
  readonly drawings: Drawings;
  readonly preferences: Preferences;
  readonly dialogs: Dialogs;
  readonly opener: Opener;
  readonly edits: Edits;
  readonly script: ScriptPane;
  readonly goals: Goals;
  readonly views: Views;
  readonly fork: Fork;
  readonly projector: Projector;
  readonly loop: RenderLoop;
  readonly render: () => TemplateResult;
}

export function createParts(shell: Shell): Parts {
  const { element } = shell;

  // The run, and what the browser says about the player's size, visibility and colours.

  const surroundings = new Surroundings(element, {
    themeChanged: () => loop.readTheme(),
    sightChanged: () => run.clock?.setVisible(surroundings.visible),
    sizeChanged: () => loop.layout(),
  });
  const controller: Controller = new Controller(
    {
      seeksInSlices: false,
      isPlain: () => panel.hasPlainFigure,
      surroundings,
      tell: (name, detail) => shell.emit(name, detail),
      opened: showRun,
      failed: (error) => opener.failed(error),
      act: (session, action) => {
        // This throws if the action is impossible, so that a script gets an `error` event.
        session.ghost(action);
        edits.write(action);
      },
      frame: (happened) => loop.frame(happened),
      jumped: () => loop.jumped(),
      state: () => {
        if (controller.playing) run.isAtSharedInstant = false;
        loop.flush();
      },
    },
    screen,
  );
  const run = new CurrentRun(controller);
  const loader = new EngineLoader(shell, run, attach);

  // The state of the user interface.

  const toast = new Toast(shell);
  const panel = new SidePanel({ shell, run });
  const drawings: Drawings = new Drawings({ shell, run, draw: () => loop.draw() });
  const preview = new Preview({ shell, run, drawings });
  const preferences = new Preferences({ shell, toast, onThemeChange: () => loop.readTheme() });
  const focusReturn = new FocusReturn(shell);
  const menus = new Menus({ shell, run, preview, focusReturn });
  const factoryOf = (kind: DialogKind): BodyFactory => dialogBodies[kind];
  const task = (): string | undefined => currentGoal(panel, goals);
  const dialogs = new Dialogs({ shell, run, toast, drawings, focusReturn, factoryOf, task });

  // What the user can do.

  const playback: Playback = new Playback({
    controller,
    shell,
    toast,
    onPaceChange: () => loop.read(),
    onCaptionsEnd: (direction) => projector.moveOn(direction),
  });
  const opener: Opener = new Opener({
    controller,
    shell,
    toast,
    panel,
    dialogs,
    replaceRun,
    showErrors: (scenario, diagnostics) => {
      script.refuse(scenario, diagnostics);
      takeKeys();
    },
  });
  const edits: Edits = new Edits({
    run,
    toast,
    preview,
    opener,
    hidesLines: () => panel.guide?.isFocused ?? false,
    dropDraft: () => script.drop(),
    scrollToLine: (line) => script.scrollTo(line),
  });
  const views: Views = new Views({
    shell,
    run,
    toast,
    drawings,
    preview,
    dialogs,
    playback,
    openNodeMenu: (name, at) => contextMenus.openNode(name, at),
    onChange: () => loop.read(),
  });
  const fork = new Fork({ shell, run, toast, panel, playback });
  const projector = new Projector({ shell, run, panel, playback, views });
  const actions: Actions = new Actions({
    run,
    toast,
    drawings,
    dialogs,
    playback,
    edits,
    toggleFork: () => (fork.other ? fork.leave() : fork.start()),
    toggleProjector: () => projector.toggle(),
    showPane: (name, subject) => panes.show(name, subject),
  });

  // Input, panes and dialogs.

  const tools = new Tools({
    shell,
    run,
    toast,
    drawings,
    preview,
    dialogs,
    menus,
    playback,
    edits,
  });
  const { mover, grabber, flags } = tools;
  const contextMenus = new ContextMenus({
    shell,
    run,
    toast,
    drawings,
    dialogs,
    menus,
    actions,
    mover,
  });
  const pointer = new Pointer({
    shell,
    run,
    toast,
    drawings,
    preview,
    contextMenus,
    actions,
    tools,
    selection: () => design.editor?.selection,
  });
  const goals: Goals = new Goals({
    shell,
    run,
    toast,
    panel,
    dialogs,
    menus,
    contextMenus,
    playback,
    edits,
    actions,
    showPart: (name) => design.editor?.selection.show(name),
  });
  const bar = new ActionBar({
    shell,
    run,
    panel,
    preview,
    playback,
    opener,
    views,
    actions,
    goals,
  });
  const script = new ScriptPane({
    shell,
    run,
    toast,
    panel,
    preview,
    dialogs,
    playback,
    opener,
    edits,
    fork,
    actions,
  });
  const design: DesignTab = new DesignTab({
    explainError: (timeUs) => openDataError(dialogs, timeUs),
    shell,
    run,
    toast,
    panel,
    menus,
    dialogs,
    opener,
    edits,
    script,
  });
  const panes = new PanelContent({
    shell,
    run,
    toast,
    panel,
    dialogs,
    playback,
    edits,
    fork,
    actions,
    script,
    goals,
    design,
  });
  const dialogBodies: Record<DialogKind, BodyFactory> = {
    ...editingDialogs({
      shell,
      goals,
      run,
      toast,
      drawings,
      dialogs,
      playback,
      opener,
      edits,
      fork,
      actions,
      pointer,
      script,
    }),
    ...explainingDialogs({
      shell,
      run,
      toast,
      drawings,
      dialogs,
      contextMenus,
      playback,
      views,
      fork,
      actions,
    }),
    ...generalDialogs({
      shell,
      run,
      toast,
      drawings,
      preferences,
      dialogs,
      playback,
      opener,
      edits,
      views,
      fork,
      actions,
      bar,
      script,
    }),
  };
  const shortcut = (event: KeyboardEvent): boolean =>
    design.editor?.selection.key(event) ||
    handleKey(
      { shell, run, drawings, preferences, dialogs, contextMenus, playback, edits, views, actions },
      event,
      bar.actions(),
    );

  // Rendering.

  const loop = new RenderLoop({
    controller,
    shell,
    run,
    surroundings,
    drawings,
    playback,
    views,
    fork,
    projector,
    goals,
    pointer,
    grabber,
  });
  const more = (): TemplateResult =>
    moreButton({
      shell,
      run,
      panel,
      drawings,
      preferences,
      dialogs,
      menus,
      contextMenus,
      opener,
      edits,
      views,
      fork,
      actions,
      bar,
    });
  const regions: Regions = {
    header: () => headerTemplate({ shell, run, panel, dialogs, design, toast }, more()),
    stage: () =>
      stageTemplate(
        { shell, run, drawings, playback, opener, views },
        stageState({ shell, run, panel, preview, playback, opener, goals, pointer, tools }),
        design.editor?.addRow(),
      ),
    diagram: () => script.diagram() ?? nothing,
    comparison: () => fork.template(),
    panel: () => panes.template(),
    dock: () =>
      dockTemplate(
        { run, drawings, preview, preferences, playback },
        {
          flags: flags.template(),
          actions: bar.template(),
          more: shell.phone && shell.lab ? nothing : more(),
        },
      ),
    toast: () => toast.template(() => edits.undo()),
    overlays: () =>
      html`${projector.template(goals.isComplete)} ${menus.template()} ${dialogs.template()}`,
  };

  function render(): TemplateResult {
    const content = loader.placeholder() ?? frameTemplate({ shell, panel, preferences }, regions);
    return html`${content}${loader.progress()}`;
  }

  // The life cycle.

  element.addEventListener("keydown", (event) =>
    routeKey({ panel, dialogs, menus, pointer, tools, shortcut }, event),
  );
  acceptDrops(element, (file) => opener.importFile(file));
  element.addController({
    hostConnected: () => {
      shell.measure();
      preferences.applyTheme();
      surroundings.connect();
      surroundings.observe(drawings.surface?.sized ?? []);
    },
    hostDisconnected: () => surroundings.disconnect(),
    hostUpdate: () => {
      design.save();
      loop.present(panel.hasPlainFigure);
    },
    hostUpdated: () => {
      menus.rendered();
      dialogs.rendered();
      panes.rendered();
      design.editor?.selection.mark();
      loop.rendered();
    },
  });

  /** Connects the parts to the markup, once the engine has loaded and the frame is rendered. */
  function attach(): void {
    const surface = drawings.attach();
    controller.announcer.attach(shell.root.querySelector<HTMLElement>(".announcer"));
    pointer.attach(surface.ringBox);
    followSteps(surface.box, (timeUs) => void views.showStep(timeUs));
    surroundings.observe(surface.sized);
    void document.fonts.ready.then(() => loop.readTheme());
    controller.enable();
    // The site opens a scenario as soon as it has read its address, and needs no catalogue for a lesson.
    if (run.scenario === "" && !shell.lab) opener.suggest();
  }

  /** Clears whatever belongs to the current run, and opens another. */
  function replaceRun(scenario: string, opening: Opening, recording?: Engine): void {
    goals.open(opening.original ?? scenario);
    // The toast's Undo button would apply to the wrong run.
    toast.hide();
    playback.questions.forget(undefined);
    run.view = undefined;
    script.drop();
    preview.hideLine();
    fork.close();
    controller.open(scenario, opening, recording);
    loader.retry();
  }

  function showRun(session: LiveSession, { places = NOT_MOVED, fromHere = false }: Opening): void {
    run.isAtSharedInstant = fromHere;
    drawings.surface?.reset(session, places);
    // The panel may close and open again within this frame, which no observer of sizes reports.
    requestAnimationFrame(() => loop.layout());
    shell.measure();
    loop.jumped();
    takeKeys();
    opener.checkDigest();
  }

  /** The playground is the whole page, so its shortcuts should work without a click. */
  function takeKeys(): void {
    if (shell.lab && document.activeElement === document.body) shell.focusFrame();
  }

  return {
    controller,
    run,
    toast,
    panel,
    drawings,
    preferences,
    dialogs,
    opener,
    edits,
    script,
    goals,
    views,
    fork,
    projector,
    loop,
    render,
  };
}

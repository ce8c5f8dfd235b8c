// The steps of the random walk: what a person does to the page, with the checks that belong to a step.
import type { Locator, Page } from "@playwright/test";
import type { HappensBefore } from "../../../web/player/element/player.js";
import { PHONE, WIDE } from "../player.js";
import type { Tag } from "../tag.js";
import { faultsOfAnswers, faultsOnScreen, whatIsShown } from "./invariants.js";
import type { Fault } from "./watch.js";
import { Work } from "./work.js";

const WINDOWS = [
  WIDE,
  PHONE,
  { width: 844, height: 390 },
  { width: 667, height: 375 },
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  { width: 900, height: 700 },
];

/** Controls that stay on the page. Those that leave it have steps of their own. */
const CONTROLS = [
  ".dock button:not(.flag)",
  ".caption-tools button",
  ".head-tools [role=tab]",
  ".design-add button",
  ".guide-card button",
  "#pane-guide button",
  ".panel-close",
  ".toast button",
  ".bar button",
].join();
/** Menu entries that leave the player, ask for a file, or start a long computation. */
const AVOIDED_ENTRIES = /recording|history|Projector|Compare|Fork|Site|Find|Why|load|Move/;

export class Walker {
  /** The faults so far, by kind, each with the steps that led to it. */
  readonly faults = new Map<string, string>();
  readonly #page: Page;
  readonly #draw: (limit: number) => number;
  readonly #player: Locator;
  readonly #steps: string[] = [];
  readonly #isBlock: boolean;
  readonly #work: Work;

  constructor(page: Page, draw: (limit: number) => number, isBlock: boolean) {
    this.#page = page;
    this.#draw = draw;
    this.#isBlock = isBlock;
    this.#work = new Work(page);
    this.#player = page.locator("happens-before:not(.twin)").first();
  }

  report({ kind, detail }: Fault) {
    if (this.faults.has(kind)) return;
    const steps = this.#steps.slice(-6).join("; ");
    this.faults.set(kind, `${kind}: ${detail} (step ${this.#steps.length}, after: ${steps})`);
  }

  async step() {
    await this.#settle();
    const click = () => this.#click();
    const pressAction = () => this.#pressAction();
    const everywhere = [
      click,
      click,
      () => this.#wait(),
      () => this.#waitLong(),
      () => this.#rotate(),
    ];
    const inPlayground = [
      pressAction,
      pressAction,
      () => this.#useMenu(),
      () => this.#type(),
      () => this.#addPart(),
      () => this.#leaveAndReturn(),
      () => this.#closeAndReturn(),
      () => this.#transfer(),
      () => this.#startOver(),
    ];
    const steps = [...everywhere, ...(this.#isBlock ? [() => this.#reloadBlock()] : inPlayground)];
    await this.#pick(steps)?.();
    await this.#settle();
    const faults = await this.#player.evaluate(faultsOnScreen);
    if (!this.#isBlock)
      faults.push(
        ...(await this.#player.evaluate(faultsOfAnswers)),
        ...(await this.#work.faults()),
      );
    for (const fault of faults) this.report(fault);
    await this.#closeOverlays();
  }

  #pick<T>(among: readonly T[]): T | undefined {
    return among[this.#draw(Math.max(1, among.length))];
  }

  #visible(selector: string) {
    return this.#player.locator(selector).filter({ visible: true });
  }

  /** Waits until a run is on stage, has reached its instant and has been drawn. */
  async #settle() {
    await this.#page.waitForFunction((isBlock) => {
      const lab = document.querySelector<HappensBefore>("happens-before");
      return isBlock
        ? lab?.seek !== undefined
        : !lab?.hidden && lab?.view && !lab.session?.isComputing;
    }, this.#isBlock);
    await this.#page.evaluate(async () => {
      for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
    });
  }

  async #closeOverlays() {
    for (let depth = 0; depth < 3 && (await this.#visible(".menu, dialog").count()); depth += 1)
      await this.#page.keyboard.press("Escape");
  }

  /** Moves the pointer onto one of these elements, unless it is covered. */
  async #pointAt(among: Locator) {
    const target = this.#pick(await among.elementHandles());
    const found = await target?.evaluate((element: Element) => {
      element.scrollIntoView({ block: "nearest", inline: "nearest" });
      const { left, top, width, height } = element.getBoundingClientRect();
      const [x, y] = [left + width / 2, top + height / 2];
      const root = element.getRootNode();
      const isOnTop = root instanceof ShadowRoot && element.contains(root.elementFromPoint(x, y));
      return isOnTop
        ? { x, y, name: (element.ariaLabel ?? element.textContent).trim() }
        : undefined;
    });
    if (found) await this.#page.mouse.move(found.x, found.y);
    return found;
  }

  async #press() {
    await this.#page.mouse.down();
    await this.#page.mouse.up();
  }

  async #click() {
    const control = await this.#pointAt(this.#visible(CONTROLS));
    if (control === undefined) return;
    const times = 1 + this.#draw(2);
    this.#steps.push(`click “${control.name}” ×${times}`);
    for (let time = 0; time < times; time += 1) {
      await this.#press();
      // The second click would land on whatever the first has opened.
      if (await this.#visible(".menu, dialog, .reading-buttons a").count()) break;
    }
  }

  /** Presses a main action up to four times, without moving the pointer. */
  async #pressAction() {
    const buttons = this.#visible(".actions [data-action]:not([data-action^='!'])");
    const button = await this.#pointAt(buttons);
    if (button === undefined) return;
    const times = 1 + this.#draw(4);
    this.#steps.push(`press “${button.name}” ×${times}`);
    for (let time = 0; time < times; time += 1) {
      const under = this.#visible(
        ".actions [data-action]:not([data-action^='!'], [aria-disabled]):hover",
      );
      const [label] = await under.allInnerTexts();
      // The load would soon be too heavy for a test.
      if (label === undefined || (label.startsWith("Double") && (await this.#isHeavy()))) return;
      const before = await this.#scenario();
      await this.#press();
      await this.#settle();
      const [toast = ""] = await this.#visible(".toast").allInnerTexts();
      // A run that plays may take an action away just before it is pressed.
      const isOffered = (await under.allInnerTexts()).includes(label);
      // So may a line that is due in the next microsecond, because the action is written after it.
      const isPreceded = await this.#player.evaluate((lab: HappensBefore) =>
        lab.view?.lines.some(({ at }) => at === lab.time + 1),
      );
      if (isOffered && !isPreceded && (await this.#scenario()) === before && toast !== "")
        this.report({ kind: "a button does nothing", detail: `${label}: ${toast}` });
    }
  }

  #scenario() {
    return this.#player.evaluate((tag: Tag) => tag.scenario);
  }

  async #isHeavy() {
    return /rate (2400|4800)/.test(await this.#scenario());
  }

  /** Opens a node's menu or "More", and then chooses from it or turns the device. */
  async #useMenu() {
    const opener = await this.#pointAt(this.#visible(".ring .node .target, .more"));
    if (opener === undefined) return;
    await this.#press();
    this.#steps.push(`open the menu of “${opener.name || "a node"}”`);
    if (this.#draw(3) === 0) {
      await this.#rotate();
      return;
    }
    for (let depth = 0; depth < 2; depth += 1) {
      const entries = this.#visible("button[role=menuitem]").filter({
        hasNotText: AVOIDED_ENTRIES,
      });
      const entry = await this.#pointAt(entries);
      if (entry === undefined) return;
      this.#steps.push(`choose “${entry.name.split("\n")[0]}”`);
      await this.#press();
    }
  }

  async #wait() {
    const waitMs = this.#pick([200, 500, 1500, 4500]) ?? 0;
    this.#steps.push(`wait ${waitMs} ms`);
    await this.#page.waitForTimeout(waitMs);
  }

  /** Minutes are too long for a test, so the run is moved to where they would have taken it. */
  async #waitLong() {
    const seconds = this.#pick([20, 60, 180]) ?? 0;
    this.#steps.push(`wait ${seconds} s`);
    await this.#player.evaluate((lab: HappensBefore, waitS) => {
      const LATEST_US = 200e6;
      const { playing = true, paceUs = 50_000 } = lab.clock ?? {};
      if (playing) lab.seek(Math.min(LATEST_US, lab.time + waitS * paceUs));
    }, seconds);
  }

  async #rotate() {
    const size = this.#pick(WINDOWS) ?? WIDE;
    this.#steps.push(`resize to ${size.width}×${size.height}`);
    await this.#page.setViewportSize(size);
    // A phone would not have had the panel open.
    if (!this.#isBlock) await this.#player.evaluate((lab: HappensBefore) => lab.uncoverPicture());
  }

  async #addPart() {
    if ((await this.#scenario()).split("\npart ").length > 7) return;
    const button = await this.#pointAt(this.#visible(".design-add button"));
    if (button === undefined) return;
    this.#steps.push(`add a ${button.name}`);
    await this.#press();
  }

  /** Shows the Code tab, and returns its editor if the scenario has a program. */
  async #editor() {
    const hasCode = await this.#player.evaluate((lab: HappensBefore) => {
      if (!lab.session?.runsProgram) return false;
      lab.showTab("code");
      lab.togglePanel(true);
      return true;
    });
    return hasCode
      ? this.#player.getByRole("textbox", { name: "The node's JavaScript" })
      : undefined;
  }

  /** Types a comment, and leaves at once, with the cursor still in the editor. */
  async #type() {
    const editor = await this.#editor();
    if (editor === undefined) return;
    const word = `word${this.#steps.length}x`;
    this.#steps.push(`type ${word}`);
    await editor.press("ControlOrMeta+Home");
    await this.#page.keyboard.type(`// ${word}\n`);
    this.#work.typed.add(word);
    await this.#goAwayAndBack();
    const code = await (await this.#editor())?.innerText();
    if (!code?.includes(word)) this.report({ kind: "typed code is lost", detail: word });
  }

  async #startOver() {
    if (!(await this.#player.evaluate((lab: HappensBefore) => lab.goals.isEdited))) return;
    this.#steps.push("start over");
    await this.#player.evaluate((lab: HappensBefore) => lab.goals.startOver());
    await this.#settle();
    await this.#type();
  }

  /** Returns without the state of the history's entry, and to a lesson by the home page's link. */
  async #closeAndReturn() {
    const page = this.#page;
    const address = page.url();
    const stepOf = () =>
      this.#player.evaluate((lab: HappensBefore) => JSON.stringify(lab.guide?.origin));
    const step = await stepOf();
    const isAtEnd = (await this.#visible(":is(.stop.current, .card-body) .takeaway").count()) > 0;
    const continues = address.includes("#course/") && !isAtEnd;
    this.#steps.push(continues ? "close, and continue" : "close, and return");
    await page.goto("about:blank");
    await page.goto("./#glossary");
    await page.locator(".page h1").waitFor();
    await page.goto(continues ? "./#start" : address);
    await this.#settle();
    if (continues && (await stepOf()) !== step)
      this.report({ kind: "Continue leads elsewhere", detail: `${address} became ${page.url()}` });
  }

  async #transfer() {
    const isEmptied = this.#draw(2) === 0;
    this.#steps.push(isEmptied ? "move the work to an empty browser" : "import an older export");
    await this.#page.evaluate(() => document.querySelector<HTMLElement>("nav a")?.click());
    await this.#work.transfer(isEmptied);
    await this.#page.goBack();
  }

  async #leaveAndReturn() {
    await this.#player.evaluate((lab: HappensBefore) => lab.pause());
    // The instant is saved twice a second.
    await this.#page.waitForTimeout(700);
    const before = await this.#player.evaluate(whatIsShown);
    await this.#goAwayAndBack();
    const after = await this.#player.evaluate(whatIsShown);
    for (const [what, was] of Object.entries(before)) {
      const is = Reflect.get(after, what);
      if (is !== was)
        this.report({ kind: `returning changes the ${what}`, detail: `“${was}” became “${is}”` });
    }
    await this.#player.evaluate((lab: HappensBefore) => lab.play());
  }

  async #goAwayAndBack() {
    const page = this.#page;
    const way = this.#pick(["reload", "Back and Forward", "the course and Back"]);
    this.#steps.push(`${way}`);
    if (way === "reload") await page.reload();
    else {
      if (way === "Back and Forward") await page.goBack();
      else await page.evaluate(() => document.querySelector<HTMLElement>("nav a")?.click());
      await page.locator("happens-before[hidden]").waitFor({ state: "attached" });
      await page.locator(".page h1").waitFor();
      await (way === "Back and Forward" ? page.goForward() : page.goBack());
    }
    await this.#settle();
  }

  async #reloadBlock() {
    this.#steps.push("reload");
    await this.#page.reload();
  }
}

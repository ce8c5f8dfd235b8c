// The dialog that shares and exports a run in every format. It loads on demand.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { isLocal, siteFile } from "../../../shared/addresses.js";
import { Engine } from "../../../engine/engine.js";
import { clockText } from "../../../shared/format.js";
import { exportForms, saveExport, saveRun } from "./save.js";
import type { Session } from "../../../engine/session.js";
import { appearanceOf, withoutFonts } from "./appearance.js";
import { Film } from "./film.js";
import { FilmForm } from "./film-form.js";
import { linkedPage, linkOf } from "./link.js";
import { oneFile } from "./one-file.js";
import { cargoTest, embedTags } from "./snippets.js";
import { Camera, pngFile, svgFile } from "./image.js";
import { exportStyles } from "./styles.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { Opener } from "../../controls/opener.js";
import type { ScriptPane } from "../editor/script.js";
import type { Shell } from "../../session/shell.js";
import type { Drawings } from "../../views/stage/drawings.js";
import type { Views } from "../../controls/views.js";

export interface ExportDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly drawings: Drawings;
  readonly views: Views;
  readonly opener: Pick<Opener, "origin">;
  readonly script: Pick<ScriptPane, "unappliedDraft">;
}

/** The offline page has no site around it, so it offers no link, embed code or further offline
 * page. */
const IS_OFFLINE_PAGE = import.meta.env.MODE === "one-file";
/** Some chat tools take no longer message. */
const LONGEST_IN_A_CHAT = 2000;
/** The start of the page that previews the embed code. */
const PREVIEW =
  '<!doctype html><meta name="color-scheme" content="light dark"><body style="margin:0;padding:16px">';

export class ExportDialog {
  readonly #deps: ExportDeps;
  readonly #session: Session;
  readonly #film: FilmForm;
  /** The page that opens the share link. Without one there is no link. */
  readonly #page: string | undefined;
  #link: string | undefined = "";
  /** Someone who edits a task of their own shares it as a new task instead. */
  #isAnswer = true;
  #status = "";
  /** The HTML of the embed preview; empty while the preview is hidden. */
  #preview = "";

  constructor(deps: ExportDeps, session: Session) {
    this.#deps = deps;
    this.#session = session;
    this.#film = new FilmForm(deps);
    this.#page = IS_OFFLINE_PAGE ? undefined : linkedPage(deps.shell);
    deps.shell.adoptStyle(exportStyles);
  }

  /** Creates the share link. */
  async start(): Promise<void> {
    if (this.#page === undefined) return;
    const { drawings, shell, opener, views } = this.#deps;
    const isAnswer = this.#isAnswer;
    const origin = isAnswer ? opener.origin : undefined;
    const link = await linkOf(this.#session, this.#page, {
      places: drawings.places,
      origin,
      mode: views.mode,
    });
    if (isAnswer === this.#isAnswer) this.#link = link;
    shell.requestUpdate();
  }

  /** Cancels the animation that is being created, if any. */
  stop(): void {
    this.#film.film?.stop();
  }

  template(): TemplateResult {
    const loader = IS_OFFLINE_PAGE ? undefined : siteFile("embed.js");
    return html`${this.#draftTemplate()}
      ${this.#page === undefined ? this.#textTemplate() : this.#linkTemplate()}
      ${this.#stillTemplate()}
      ${loader ? html`${this.#oneFileTemplate()} ${this.#embedTemplate(loader)}` : nothing}
      ${this.#testTemplate()} ${this.#toolsTemplate()}
      <p class="told" role="status">${this.#status}</p>`;
  }

  /** What the user has typed, if the run is of an older text. */
  get #draft(): string | undefined {
    const { script, shell } = this.#deps;
    const code = shell.element.codeKeeper?.draft;
    return script.unappliedDraft ?? (code && Engine.with_program(this.#session.text, code));
  }

  #draftTemplate(): TemplateResult | typeof nothing {
    const draft = this.#draft;
    if (!draft) return nothing;
    const save = (): void => this.#setStatus(saveRun(this.#deps.run, draft, "hb"));
    return html`<section class="take" aria-label=${texts.draftIsLeftOut}>
      <h3>${texts.draftIsLeftOut}</h3>
      <p role="alert">${texts.whyDraftIsLeftOut}</p>
      <div class="dialog-tools">
        <button class="button" @click=${save}>${texts.saveDraft}</button>
      </div>
    </section>`;
  }

  #linkTemplate(): TemplateResult {
    if (this.#link === undefined) {
      return html`<section class="take" aria-label=${texts.linkHeading}>
        <p role="alert">${texts.linkTooLong}</p>
        ${this.#answerTemplate()}
        <div class="dialog-tools">${this.#saveText(true)}</div>
      </section>`;
    }
    const link = this.#link;
    return html`<section class="take" aria-label=${texts.linkHeading}>
      <h3>${texts.aLink}</h3>
      <p>
        ${texts.linkExplained}
        ${link.length > LONGEST_IN_A_CHAT ? texts.linkIsLong(link.length) : nothing}
      </p>
      ${this.#answerTemplate()}
      <input
        class="link-field mono"
        aria-label=${texts.linkOfThisRun}
        readonly
        .value=${link}
        @focus=${(event: Event) => {
          if (event.target instanceof HTMLInputElement) event.target.select();
        }}
      />
      <div class="dialog-tools">
        <button
          class="button filled"
          ?disabled=${link === ""}
          @click=${() => void this.#copy(link, texts.linkCopied)}
        >
          ${texts.copyTheLink}
        </button>
        ${this.#saveText(false)}
      </div>
    </section>`;
  }

  #answerTemplate(): TemplateResult | typeof nothing {
    const { origin } = this.#deps.opener;
    if (origin === undefined) return nothing;
    if ("step" in origin) return html`<p>${texts.linkIsAnswer}</p>`;
    const toggle = (): void => {
      this.#isAnswer = !this.#isAnswer;
      this.#link = "";
      void this.start();
    };
    return html`<p>
      <label
        ><input type="checkbox" .checked=${this.#isAnswer} @change=${toggle} />
        ${texts.shareAsAnswer}</label
      >
    </p>`;
  }

  #textTemplate(): TemplateResult {
    return html`<section class="take" aria-label=${texts.scenarioLabel}>
      <h3>${texts.scenarioHeading}</h3>
      <div class="dialog-tools">${this.#saveText(true)}</div>
    </section>`;
  }

  #saveText(filled: boolean): TemplateResult {
    const save = (): void => {
      this.#setStatus(saveRun(this.#deps.run, this.#session.text, "hb"));
    };
    return html`<button class="button ${filled ? "filled" : ""}" @click=${save}>
      ${this.#draft ? texts.saveLastGoodScenario : texts.saveScenario}
    </button>`;
  }

  #stillTemplate(): TemplateResult {
    return html`<section class="take" aria-label=${texts.pictureAndAnimation}>
      <h3>${texts.pictureOfThisMoment(clockText(this.#session.time))}</h3>
      <div class="dialog-tools">
        <button class="button" @click=${() => void this.#savePicture("svg")}>
          ${texts.saveAsSvg}
        </button>
        <button class="button" @click=${() => void this.#savePicture("png")}>
          ${texts.saveAsPng}
        </button>
      </div>
      <h3>${texts.animationHeading}</h3>
      ${this.#film.template((frames) => void this.#saveFilm(frames))}
    </section>`;
  }

  #oneFileTemplate(): TemplateResult {
    return html`<section class="take" aria-label=${texts.oneFile}>
      <h3>${texts.oneFileThatPlays}</h3>
      <p>${texts.oneFileExplained}</p>
      <div class="dialog-tools">
        <button class="button" @click=${() => void this.#saveOneFile()}>${texts.saveAsHtml}</button>
      </div>
    </section>`;
  }

  #embedTemplate(loader: string): TemplateResult {
    const tags = embedTags(this.#session.text, loader);
    const show = (): void => {
      this.#preview = this.#preview === "" ? PREVIEW + tags : "";
      this.#deps.shell.requestUpdate();
    };
    return html`<section class="take" aria-label=${texts.embedHeading}>
      <h3>${texts.embedHeading}</h3>
      ${isLocal(loader) ? html`<p>${texts.embedCodeIsLocal}</p>` : nothing}
      ${snippet(tags, texts.embedCode)}
      <div class="dialog-tools">
        <button class="button" @click=${() => void this.#copy(tags, texts.embedCodeCopied)}>
          ${texts.copyEmbedCode}
        </button>
        <button class="button" aria-expanded=${this.#preview !== ""} @click=${show}>
          ${this.#preview === "" ? texts.showHowItLooks : texts.hideIt}
        </button>
      </div>
      ${
        this.#preview === ""
          ? nothing
          : html`<iframe
              title=${texts.embedPreview}
              .srcdoc=${this.#preview}
              @load=${fitHeight}
            ></iframe>`
      }
    </section>`;
  }

  #testTemplate(): TemplateResult {
    const { text, time: timeUs } = this.#session;
    const digest = this.#session.read((engine) => engine.digest()) ?? "";
    const code = cargoTest({ title: this.#title, text, timeUs, digest });
    return html`<section class="take" aria-label=${texts.inARustTest}>
      <h3>${texts.inARustTest}</h3>
      <p>${texts.rustTestExplained}</p>
      ${snippet(code, texts.aTestInRust)}
      <div class="dialog-tools">
        <button class="button" @click=${() => void this.#copy(code, texts.testCopied)}>
          ${texts.copyTheTest}
        </button>
      </div>
    </section>`;
  }

  #toolsTemplate(): TemplateResult {
    return html`<section class="take" aria-label=${texts.forOtherTools}>
      <h3>${texts.forOtherTools}</h3>
      <p>${texts.otherToolsExplained}</p>
      <div class="dialog-tools">
        ${exportForms().map(
          ({ form, name, extension }) =>
            html`<button
              class="button"
              @click=${() => this.#setStatus(saveExport(this.#deps.run, form, extension))}
            >
              ${name}
            </button>`,
        )}
      </div>
    </section>`;
  }

  get #title(): string {
    return this.#deps.run.view?.description.title ?? "";
  }

  #setStatus(words: string): void {
    this.#status = words;
    this.#deps.shell.requestUpdate();
  }

  async #copy(text: string, copied: string): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      this.#setStatus(copied);
    } catch {
      this.#setStatus(texts.notCopiedSelectIt);
    }
  }

  /** Creates and saves a file, and reports its name or the error. */
  async #save(extension: string, make: () => Promise<Blob | undefined>): Promise<void> {
    try {
      this.#setStatus("");
      const file = await make();
      this.#setStatus(file ? saveRun(this.#deps.run, file, extension) : texts.nothingWasSaved);
    } catch (error: unknown) {
      console.error("happens-before: could not create the file", error);
      this.#setStatus(error instanceof Error ? error.message : texts.couldNotBeMade);
    }
  }

  #savePicture(form: "svg" | "png"): Promise<void> {
    return this.#save(form, async () => {
      const appearance = await this.#appearance();
      const { time } = this.#session;
      const { mode } = this.#deps.views;
      const drawn = mode === "space-time" ? "spacetime" : mode;
      return await this.#withCamera(async (camera) =>
        // An SVG file uses its viewer's fonts. An SVG that is painted onto a canvas cannot fetch
        // any, so they are embedded.
        form === "svg"
          ? svgFile(camera.still(time, withoutFonts(appearance), drawn))
          : await pngFile(camera.still(time, appearance, drawn)),
      );
    });
  }

  #saveFilm(frames: readonly number[]): Promise<void> {
    return this.#save("gif", async () => {
      const film = new Film(frames);
      this.#film.film = film;
      try {
        const appearance = await this.#appearance();
        const progress = (): void => this.#deps.shell.requestUpdate();
        return await this.#withCamera((camera) => film.make(camera, appearance, progress));
      } finally {
        this.#film.film = undefined;
      }
    });
  }

  async #withCamera<T>(use: (camera: Camera) => Promise<T>): Promise<T> {
    const { places, surface } = this.#deps.drawings;
    // A diagram's layout depends on its room. The ring and log table is always exported wide.
    const room = surface?.fit?.picture.diagram && surface.fit.laidOutFor;
    const camera = new Camera(Engine, this.#session.text, places, room);
    try {
      return await use(camera);
    } finally {
      camera.dispose();
    }
  }

  #saveOneFile(): Promise<void> {
    const { text, time: timeUs, clock } = this.#session;
    const { places } = this.#deps.drawings;
    const run = { title: this.#title, text, timeUs, paceUs: clock.paceUs, places };
    return this.#save("html", () => oneFile(run));
  }

  #appearance(): ReturnType<typeof appearanceOf> {
    return appearanceOf(this.#deps.shell.element);
  }
}

/** Keeps the preview as tall as its content, which grows when the player loads. */
function fitHeight(event: Event): void {
  const frame = event.currentTarget;
  const body = frame instanceof HTMLIFrameElement ? frame.contentDocument?.body : undefined;
  if (!(frame instanceof HTMLIFrameElement) || !body) return;
  new ResizeObserver(() => {
    frame.style.height = `${body.offsetHeight + 2}px`;
  }).observe(body);
}

function snippet(code: string, label: string): TemplateResult {
  return html`<pre class="snippet" tabindex="0" role="region" aria-label=${label}>${code}</pre>`;
}

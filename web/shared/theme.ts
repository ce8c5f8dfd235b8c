// Light, dark, or what the system says; and for a player on somebody else's page, as the text around
// it is, on the same ground: docs tools have switches of their own, and each sets something else, but
// all of them change the colour of the text.

/** The three themes in the order of the button. */
export type Theme = "auto" | "light" | "dark";

/** Puts a theme on elements. */
export function applyTheme(theme: Theme, elements: readonly HTMLElement[]): void {
  for (const element of elements) {
    if (theme === "auto") delete element.dataset["theme"];
    else element.dataset["theme"] = theme;
    // Pictures go by that.
    element.style.colorScheme = theme === "auto" ? "" : theme;
  }
}

const PRINT = ["beforeprint", "afterprint"];

/** Keeps a player in the colours of its page. */
export class HostTheme {
  readonly #player: HTMLElement;
  readonly #changed: () => void;
  readonly #switches: MutationObserver;
  #theme: Theme = "auto";
  #ground = "";
  #isPrinted = false;

  /** `changed` is called when colours are to be read anew. */
  constructor(player: HTMLElement, changed: () => void) {
    this.#player = player;
    this.#changed = changed;
    this.#switches = new MutationObserver(() => this.read());
    for (const element of [document.documentElement, document.body])
      this.#switches.observe(element, { attributes: true });
    for (const name of PRINT) window.addEventListener(name, this.#onPrint);
  }

  /** Paper is light, whatever the screen is. */
  readonly #onPrint = ({ type }: Event): void => {
    this.#isPrinted = type === PRINT[0];
    this.read();
  };

  set(theme: Theme): void {
    this.#theme = theme;
    this.read();
  }

  /** Looks at the page again. */
  read(): void {
    const player = this.#player;
    const before = player.dataset["theme"] ?? "auto";
    const wanted = this.#isPrinted ? "light" : this.#theme;
    const theme = wanted === "auto" ? textAround(player) : wanted;
    const ground = wanted === "auto" ? groundAround(player) : "";
    if (theme === before && ground === this.#ground) return;
    this.#ground = ground;
    player.style.setProperty("--hb-stage", ground);
    applyTheme(theme, [player]);
    this.#changed();
  }

  close(): void {
    this.#switches.disconnect();
    for (const name of PRINT) window.removeEventListener(name, this.#onPrint);
  }
}

/** Light text stands on dark ground. A colour in another notation says nothing: then it is as the
 * system says. */
function textAround(player: HTMLElement): Theme {
  const around = player.parentElement ?? document.documentElement;
  const rgb = /^rgba?\((\d+), (\d+), (\d+)/.exec(getComputedStyle(around).color);
  if (rgb === null) return "auto";
  const [red = 0, green = 0, blue = 0] = rgb.slice(1).map(Number);
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue > 140 ? "dark" : "light";
}

/** The colour that a player stands on, not its own, which is that of the theme before; empty for a
 * picture. */
function groundAround(player: HTMLElement): string {
  for (let around = above(player); around !== null; around = above(around)) {
    const { backgroundColor, backgroundImage } = getComputedStyle(around);
    if (backgroundImage !== "none") return "";
    if (backgroundColor !== "rgba(0, 0, 0, 0)") return backgroundColor;
  }
  return "Canvas";
}

function above(element: Element): Element | null {
  const root = element.getRootNode();
  return element.parentElement ?? (root instanceof ShadowRoot ? root.host : null);
}

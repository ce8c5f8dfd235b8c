// The page's theme and fonts, for pictures that stand alone.

import * as texts from "#texts";
import type { Appearance } from "./image.js";

/** The appearance of a player as it is shown now. */
export async function appearanceOf(player: HTMLElement): Promise<Appearance> {
  const chosen = player.dataset["theme"];
  const dark = window.matchMedia("(prefers-color-scheme: dark)").matches;
  const style = getComputedStyle(player);
  const family = (name: string, otherwise: string): string =>
    style.getPropertyValue(name).trim() || otherwise;
  return {
    theme: chosen === "dark" || (chosen !== "light" && dark) ? "dark" : "light",
    fonts: await fontFaces(),
    sans: family("--hb-font", "system-ui, sans-serif"),
    mono: family("--hb-mono", 'ui-monospace, "SF Mono", Menlo, Consolas, monospace'),
  };
}

/** The same without fonts in it, for a file that others open. */
export function withoutFonts(appearance: Appearance): Appearance {
  return { ...appearance, fonts: "" };
}

/** The page's own declarations of fonts, with the fonts in them. */
async function fontFaces(): Promise<string> {
  const faces = [...document.styleSheets].flatMap(rulesOf).filter(isOurs);
  const written = await Promise.all(faces.map(inlined));
  return written.join("");
}

function rulesOf(sheet: CSSStyleSheet): CSSRule[] {
  try {
    return [...sheet.cssRules];
  } catch {
    // Of another origin: not to be read.
    return [];
  }
}

/** A page around the player may have fonts by the dozen. */
function isOurs(rule: CSSRule): rule is CSSFontFaceRule {
  return (
    rule instanceof CSSFontFaceRule && rule.style.getPropertyValue("font-family").includes("HB")
  );
}

async function inlined(rule: CSSFontFaceRule): Promise<string> {
  const [whole = "", , address = ""] =
    /url\((["']?)([^"')]+)\1\)/.exec(rule.style.getPropertyValue("src")) ?? [];
  const base = rule.parentStyleSheet?.href ?? document.baseURI;
  try {
    const response = await fetch(new URL(address, base).href);
    if (!response.ok) return "";
    return rule.cssText.replace(whole, `url("${await dataUrl(await response.blob())}")`);
  } catch {
    // Without it the words are set in the system's font.
    return "";
  }
}

/** A file as an address that holds it. */
export function dataUrl(file: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener("load", () => {
      resolve(typeof reader.result === "string" ? reader.result : "");
    });
    reader.addEventListener("error", () => reject(new Error(texts.pictureNotRead)));
    reader.readAsDataURL(file);
  });
}

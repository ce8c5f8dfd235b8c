// Under `npm start` only: asks the server what is still being built, and says so on the page. The
// server's side is scripts/serve/building.mjs.

import * as texts from "../texts/site.js";
import { NotFetched } from "./wasm-module.js";
import STYLE from "./building.css?inline";

/** `idle` means that nothing has asked for the rest of the page yet. */
export type BuildState = "idle" | "building" | "built" | "failed";

const POLL_MS = 1000;
const ADDRESS = `${new URL(import.meta.url).origin}/__build`;

const note = document.createElement("p");
note.className = "hb-building";
note.setAttribute("role", "status");
const sheet = new CSSStyleSheet();
sheet.replaceSync(STYLE);
document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];

let waiting = 0;
let following: Promise<BuildState> | undefined;
let isBuilt = false;

async function ask(query = ""): Promise<BuildState> {
  const answer = await fetch(ADDRESS + query).then(
    (response) => response.text(),
    () => "failed",
  );
  return answer === "idle" || answer === "building" || answer === "failed" ? answer : "built";
}

function show(state: BuildState): void {
  if (state === "idle" || state === "built") {
    note.remove();
    return;
  }
  const building = waiting > 0 ? texts.waitingForBuild : texts.stillBuilding;
  const words = state === "failed" ? texts.buildFailed : building;
  if (note.textContent !== words) note.textContent = words;
  if (!note.isConnected) document.body.prepend(note);
}

/** Some of the gallery's pictures may be placeholders. */
function reloadStills(): void {
  for (const image of document.querySelectorAll<HTMLImageElement>('img[src*="stills/"]'))
    image.src = `${image.src}?built`;
}

async function poll(): Promise<BuildState> {
  for (;;) {
    const state = await ask();
    show(state);
    if (state === "built") {
      isBuilt = true;
      reloadStills();
    }
    if (state !== "building") return state;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/** Shows the build's state until it is over. */
export function follow(): Promise<BuildState> {
  following ??= poll().finally(() => (following = undefined));
  return following;
}

/** Has the server build the rest if it has not, and waits for that. */
export async function built(): Promise<void> {
  if (isBuilt) return;
  waiting += 1;
  try {
    let state: BuildState;
    do {
      await ask("?start");
      state = await follow();
    } while (state === "idle");
    if (state === "failed") throw new NotFetched(texts.buildFailed);
  } finally {
    waiting -= 1;
  }
}

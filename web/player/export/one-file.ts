// The run as one HTML file that plays from a disk: the player, its engine and the text, nothing
// to be fetched. The build makes the page with the player in it; here the rest is put in.

import * as texts from "#texts";
import { siteFile } from "../../shared/addresses.js";
import { buildFor } from "../../engine/builds.js";
import { WASM_URLS } from "../../engine/engine.js";
import { packPlaces } from "../../engine/places.js";
import type { Moved } from "../../engine/places.js";
import { whenBuilt } from "../../engine/when-built.js";
import quickJsUrl from "../../generated/quickjs.wasm?url";
import { escaped } from "./snippets.js";
import { dataUrl } from "./appearance.js";

/** What the file opens with. */
export interface Enclosed {
  readonly title: string;
  readonly text: string;
  readonly timeUs: number;
  readonly paceUs: number;
  /** Nodes that a hand has moved on the picture. */
  readonly places: Moved;
}

/** A line of a scenario that belongs to the program of its nodes. */
const PROGRAM_LINE = /^[ \t]*\|/m;

/** The file. Fetches what it is made of. */
export async function oneFile(run: Enclosed): Promise<Blob> {
  await whenBuilt();
  const [page, engine, quickJs] = await Promise.all([
    fetched(siteFile("one-file.html")).then((response) => response.text()),
    packedModule(WASM_URLS[buildFor(run.text)]),
    PROGRAM_LINE.test(run.text) ? packedModule(quickJsUrl) : "",
  ]);
  return new Blob([enclosed(page, run, engine, quickJs)], { type: "text/html" });
}

/** The page with a run in its places. */
export function enclosed(page: string, run: Enclosed, engine: string, quickJs: string): string {
  const { timeUs, paceUs } = run;
  const places = packPlaces(run.places);
  const fillings: Record<string, string> = {
    title: escaped(run.title),
    text: `\n${escaped(run.text)}`,
    opening: JSON.stringify({ timeUs, paceUs, places }),
    build: buildFor(run.text),
    engine: engine.slice(engine.indexOf(",") + 1),
    quickjs: quickJs.slice(quickJs.indexOf(",") + 1),
  };
  return page.replaceAll(/<!--put (\w+)-->/g, (_, name: string) => fillings[name] ?? "");
}

/** A wasm module, gzipped, as a `data:` address. */
async function packedModule(url: string): Promise<string> {
  return dataUrl(await packed(await fetched(new URL(url, import.meta.url).href)));
}

/** A third of it: the file is sent around. */
async function packed({ body }: Response): Promise<Blob> {
  return new Response(body?.pipeThrough(new CompressionStream("gzip")) ?? null).blob();
}

async function fetched(address: string): Promise<Response> {
  const response = await fetch(address, { credentials: "same-origin" });
  if (!response.ok) throw new Error(texts.fileNotFetched(address, response.status));
  return response;
}

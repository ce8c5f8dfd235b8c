// Packs a run into a URL fragment and back: the compressed scenario, the instant, the speed, the view,
// moved nodes and the digest. A fragment is never sent to a server.

import * as texts from "#texts";
import { packPlaces, unpackPlaces } from "../../../engine/places.js";
import type { Moved } from "../../../engine/places.js";
import type { Mode } from "../../controls/views.js";
import type { Origin } from "../../session/guide.js";

/** What a link carries. */
export interface Shared {
  /** The scenario. */
  text: string;
  /** The instant, in virtual µs. */
  timeUs: number;
  /** Virtual µs per second of playback; 0 for the player's default. */
  paceUs: number;
  /** The run's digest at that instant. */
  digest: string;
  /** The version of the engine that made the link. */
  version: string;
  /** Intermediate digests from `digestsOnTheWay`; may be empty. */
  way: string;
  /** The nodes that the user has moved. */
  places: Moved;
  /** The task that the scenario answers, if it is an answer. */
  origin?: Origin | undefined;
  /** The view that it opens in, if not the stage. */
  mode?: Mode;
}

/** Why a fragment cannot be opened, in words for the visitor. */
export class BadLink extends Error {}

const PREFIX = "1=";
const LONGEST_TEXT = 400_000;
/** Chat tools and proxies may cut off longer URLs. */
export const LONGEST_FRAGMENT = 30_000;

/** Only the scenario, the instant and the digest are required. */
type Carried = Pick<Shared, "text" | "timeUs" | "digest"> & Partial<Shared>;

/** The fragment, without its `#`. */
export async function packFragment(shared: Carried): Promise<string> {
  const { text, timeUs, paceUs = 0, digest, version = "", way = "", places, origin } = shared;
  const packed = await packText(text);
  const fields = [`t=${Math.round(timeUs)}`];
  if (paceUs > 0) fields.push(`p=${Math.round(paceUs)}`);
  if (places?.size) fields.push(`n=${packPlaces(places)}`);
  fields.push(`d=${digest}`, `v=${encodeURIComponent(version)}`);
  if (way !== "") fields.push(`w=${way}`);
  if (shared.mode && shared.mode !== "stage") fields.push(`m=${shared.mode}`);
  if (origin && "step" in origin) fields.push(`a=${encodeURIComponent(origin.step)}`);
  if (origin && "text" in origin) fields.push(`o=${await packText(origin.text)}`);
  return `${PREFIX}${packed}&${fields.join("&")}`;
}

/** Reads a fragment. Missing fields get their defaults, so that old links still open. */
export async function unpackFragment(fragment: string): Promise<Shared> {
  if (!fragment.startsWith(PREFIX)) {
    throw new BadLink(texts.linkFromNewerVersion);
  }
  const [packed = "", ...rest] = fragment.slice(PREFIX.length).split("&");
  const fields = new URLSearchParams(rest.join("&"));
  const mode = fields.get("m");
  return {
    text: await unpackText(packed),
    timeUs: wholeNumber(fields.get("t")),
    paceUs: wholeNumber(fields.get("p")),
    digest: /^[0-9a-f]{16}$/.exec(fields.get("d") ?? "")?.[0] ?? "",
    version: fields.get("v") ?? "",
    way: /^[0-9a-f]+$/.exec(fields.get("w") ?? "")?.[0] ?? "",
    places: unpackPlaces(fields.get("n") ?? ""),
    ...((mode === "space-time" || mode === "sequence") && { mode }),
    ...(await originIn(fields)),
  };
}

async function originIn(fields: URLSearchParams): Promise<{ origin?: Origin }> {
  const [step, original] = [fields.get("a"), fields.get("o")];
  if (step) return { origin: { step } };
  return original ? { origin: { text: await unpackText(original) } } : {};
}

/** Compresses a text into characters that an address can hold. */
export async function packText(text: string): Promise<string> {
  const bytes = await deflate(new TextEncoder().encode(text));
  return bytes.toBase64({ alphabet: "base64url", omitPadding: true });
}

/** The inverse of `packText`. Throws `BadLink`. */
export async function unpackText(packed: string): Promise<string> {
  try {
    const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
    return decoder.decode(await inflate(Uint8Array.fromBase64(packed, { alphabet: "base64url" })));
  } catch (error: unknown) {
    throw error instanceof BadLink ? error : new BadLink(texts.linkDamaged);
  }
}

function wholeNumber(field: string | null): number {
  const value = Number(field ?? 0);
  return Number.isSafeInteger(value) && value > 0 ? value : 0;
}

async function deflate(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array<ArrayBuffer>> {
  return gather(new Blob([bytes]).stream().pipeThrough(new CompressionStream("deflate-raw")));
}

async function inflate(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array<ArrayBuffer>> {
  return gather(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw")));
}

/** Reads a whole stream, up to the size limit of a scenario, because a tiny link can inflate to
 * gigabytes. */
async function gather(
  stream: ReadableStream<Uint8Array<ArrayBuffer>>,
): Promise<Uint8Array<ArrayBuffer>> {
  const parts: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  const reader = stream.getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    length += value.length;
    if (length > LONGEST_TEXT) {
      await reader.cancel();
      throw new BadLink(texts.linkScenarioTooLong);
    }
    parts.push(value);
  }
  const whole = new Uint8Array(length);
  let offset = 0;
  for (const part of parts) {
    whole.set(part, offset);
    offset += part.length;
  }
  return whole;
}

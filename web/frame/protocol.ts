// What the page in an `<iframe>` and the page around it tell each other, by `postMessage`. Read
// strictly: whatever is no command is refused. Only data in, data out; docs/reference/embedding.md
// has it for those who write the other side.

/** Marks a message as one of ours, among all that a page may hear. */
export const CHANNEL = "happens-before";

const THEMES = ["auto", "light", "dark"] as const;
/** The longest a run can be: an hour, virtual µs. */
const LATEST_US = 3_600_000_000;

/** What the page around may ask. */
export type Command =
  | { readonly type: "play" }
  | { readonly type: "pause" }
  | { readonly type: "seek"; readonly time: number }
  | { readonly type: "theme"; readonly theme: (typeof THEMES)[number] };

/** A command, or nothing for what is none. */
export function readCommand(data: unknown): Command | undefined {
  if (typeof data !== "object" || data === null) return undefined;
  const field = (name: string): unknown =>
    Object.hasOwn(data, name) ? Reflect.get(data, name) : undefined;
  if (field("channel") !== CHANNEL) return undefined;
  const type = field("type");
  switch (type) {
    case "play":
    case "pause":
      return { type };
    case "seek": {
      const time = field("time");
      const isTime = typeof time === "number" && time >= 0 && time <= LATEST_US;
      return isTime ? { type, time: Math.round(time) } : undefined;
    }
    case "theme": {
      const theme = THEMES.find((known) => known === field("theme"));
      return theme === undefined ? undefined : { type, theme };
    }
    default:
      return undefined;
  }
}

/** Attributes of the tag that an address may set. */
const ATTRIBUTES = [
  "at",
  "seed",
  "view",
  "controls",
  "theme",
  "height",
  "autoplay",
  "loop",
  "speed",
  "src",
];

/** What the address of the frame asks for. */
export interface Address {
  /** The scenario, or nothing when it is packed or in a file. */
  readonly text: string | undefined;
  /** The run as a link of the page has it. */
  readonly packed: string | undefined;
  /** Attributes of the tag. */
  readonly attributes: readonly (readonly [name: string, value: string])[];
  /** The only page that may speak to the frame. */
  readonly host: string | undefined;
}

/** Reads a fragment: `text=...&at=900ms&view=stage`, or a link's own `1=...`. */
export function readAddress(fragment: string): Address {
  const fields = new URLSearchParams(fragment.replace(/^#/, ""));
  return {
    text: fields.get("text") ?? undefined,
    packed: fields.get("1") === null ? undefined : fragment.replace(/^#/, ""),
    attributes: ATTRIBUTES.flatMap((name) => {
      const value = fields.get(name);
      return value === null ? [] : [[name, value] as const];
    }),
    host: originOf(fields.get("host") ?? ""),
  };
}

/** The origin of an address; nothing for what has none. */
export function originOf(address: string): string | undefined {
  if (!URL.canParse(address)) return undefined;
  const { origin } = new URL(address);
  return origin === "null" ? undefined : origin;
}

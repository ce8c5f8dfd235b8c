// The site's addresses. Any fragment that is not listed here names or holds a scenario.

/** The address of the history checker. */
export const HISTORY = "history";
const PAGES = [
  "start",
  "course",
  "route",
  "recap",
  "review",
  "scenarios",
  "glossary",
  "about",
  "playlist",
  "teachers",
  "test-your-code",
] as const;
/** The name of the scenario in which users write their own node. */
export const OWN_NODE = "own-node";
/** The name of the user's last design, or of a new one. */
export const OWN_SYSTEM = "design";
/** The details of the course page's address that open its export form, for all work or for what a teacher
 * needs. No lesson has these names. */
export const [EXPORT, HAND_IN] = ["export", "hand-in"];
export const isExport = (detail: string): boolean => detail === EXPORT || detail === HAND_IN;
const PLAYLIST = "playlist=";

/** A step keeps its released address when it moves. For each lesson with such a step, these are the
 * numbers in its steps' addresses, in the order of the lesson. An address without a number is the
 * lesson's own, and opens whichever step is first. */
const MOVED_STEPS = new Map([
  ["no-reply", [1, 2, 4, 3]],
  ["physical-clocks", [2, 3, 1]],
  ["lamport-clocks", [2, 1, 4, 3]],
  ["write-ahead-log", [4, 3, 1, 2]],
  ["raft-elections", [1, 2, 4, 3]],
  ["raft-replication", [1, 4, 3, 2]],
  ["fencing-tokens", [2, 1, 3]],
  ["pbft", [1, 4, 3, 2]],
]);

export type PageName = (typeof PAGES)[number];

/** An address that the player shows. `place` counts steps or scenarios from 0. */
export type PlayerRoute =
  /** `via` names the route or the assignment that the lesson is read in. */
  | {
      readonly kind: "lesson";
      readonly name: string;
      readonly place: number;
      readonly via?: string;
    }
  | { readonly kind: "playlist"; readonly packed: string; readonly place: number }
  | { readonly kind: "scenario"; readonly fragment: string };

export type Route =
  | PlayerRoute
  | { readonly kind: "page"; readonly name: PageName; readonly detail: string }
  | { readonly kind: "history" };

export function routeOf(hash: string): Route {
  // Some write it as a path: "#/leader-dies".
  const fragment = hash.replace(/^#\/?/, "");
  const [first = "", second = "", third = "", fourth = ""] = fragment.split("/");
  if (hash === `#${HISTORY}`) return { kind: "history" };
  if (first === "course" && second !== "" && !isExport(second)) return lessonRoute(second, third);
  if (first === "route" && third !== "")
    return { ...lessonRoute(third, fourth), via: decoded(second) };
  if (first.startsWith(PLAYLIST))
    return { kind: "playlist", packed: first.slice(PLAYLIST.length), place: placeOf(second) };
  const name = PAGES.find((page) => page === first);
  return name ? { kind: "page", name, detail: decoded(second) } : { kind: "scenario", fragment };
}

function lessonRoute(lesson: string, step: string): PlayerRoute & { kind: "lesson" } {
  const name = decoded(lesson);
  const moved = step === "" ? 0 : (MOVED_STEPS.get(name)?.indexOf(placeOf(step) + 1) ?? -1);
  return { kind: "lesson", name, place: moved < 0 ? placeOf(step) : moved };
}

const placeOf = (number: string): number => (/^[1-9]\d*$/.test(number) ? Number(number) - 1 : 0);
const suffixOf = (place: number): string => (place > 0 ? `/${place + 1}` : "");

/** The number that addresses and links have for the step at this place. */
export const stepNumber = (name: string, place: number): number =>
  MOVED_STEPS.get(name)?.[place] ?? place + 1;

export function lessonAddress(name: string, place = 0, via?: string): string {
  const start = via === undefined ? pageAddress("course") : pageAddress("route", via);
  return `${start}/${name}${place > 0 ? `/${stepNumber(name, place)}` : ""}`;
}

/** The lesson's own page, which has its text and needs no script. It is relative to the site's folder. */
export const lessonPage = (name: string): string => `lessons/${name}.html`;

/** The page that says what a protocol's model simplifies, also relative to the site's folder. */
export const simplificationsPage = (protocol: string): string => `simplifications/${protocol}.html`;

export const playlistAddress = (packed: string, place = 0): string =>
  `#${PLAYLIST}${packed}${suffixOf(place)}`;

/** Colons and commas stay as they are, so that an assignment's address can be read. */
export function pageAddress(name: PageName, detail = ""): string {
  const encoded = encodeURIComponent(detail).replaceAll(/%3A|%2C/g, decodeURIComponent);
  return detail === "" ? `#${name}` : `#${name}/${encoded}`;
}

/** Decodes part of a fragment, or returns it as it is if it is malformed. */
export function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

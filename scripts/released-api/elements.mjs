// Compares two manifests of custom elements. The declarations cover members and the events' details.

/**
 * @typedef {{ name: string, type?: { text: string }, default?: string }} Feature
 * @typedef {{ tagName?: string } & Partial<Record<(typeof KINDS)[number][0], Feature[]>>} Element
 * @typedef {{ modules: { declarations: Element[] }[] }} Manifest
 */

const KINDS = /** @type {const} */ ([
  ["attributes", "attribute"],
  ["events", "event"],
  ["slots", "slot"],
  ["cssParts", "part"],
  ["cssProperties", "CSS property"],
]);

/** @param {Manifest} manifest */
const elementsOf = ({ modules }) =>
  modules.flatMap((it) => it.declarations).filter((it) => it.tagName);

/** @param {Feature} attribute */
const valuesOf = ({ type }) => type?.text.split("|").map((value) => value.trim()) ?? [];

/** @param {Feature} before @param {Feature} now */
function attributeBreaks(before, now) {
  const accepted = valuesOf(now);
  const found = valuesOf(before)
    .filter(
      (value) =>
        !accepted.includes(value) && !(value.startsWith('"') && accepted.includes("string")),
    )
    .map((value) => `no longer accepts ${value}`);
  if (before.default !== undefined && before.default !== now.default)
    found.push(`no longer defaults to ${before.default}`);
  return found;
}

/** What a page written for the released elements would miss today.
 * @param {Manifest} released @param {Manifest} current @returns {string[]} */
export function elementBreaks(released, current) {
  return elementsOf(released).flatMap((element) => {
    const tag = `<${element.tagName}>`;
    const today = elementsOf(current).find(({ tagName }) => tagName === element.tagName);
    if (today === undefined) return [`${tag} was removed`];
    return KINDS.flatMap(([list, kind]) =>
      (element[list] ?? []).flatMap((before) => {
        const now = today[list]?.find(({ name }) => name === before.name);
        const changes = now && list === "attributes" ? attributeBreaks(before, now) : [];
        return (now ? changes : ["was removed"]).map(
          (it) => `${tag} ${kind} ${before.name || "(default)"} ${it}`,
        );
      }),
    );
  });
}

// Leaves out the Rust assertions that an earlier release makes already.

/** A `struct` and the `impl` after it are one assertion. */
const START = /^(?=(?:const fn|fn|mod|trait|struct) _)/m;
const IMPORTS = /^(?<open>mod \w+ \{ use (?<module>\S+)::\{)(?<names>.*)(?<close>\}; \}\n)$/;

/** The assertion without its generated name, which depends on the assertions before it.
 * @param {string} assertion */
function unnamed(assertion) {
  const [name] = /\b_\w+/.exec(assertion) ?? [];
  return assertion.replaceAll(/\b_\w+/g, (word) => (word === name ? "_" : word));
}

/** What an assertion claims: one thing, or one for each path that it imports.
 * @param {string} assertion @returns {string[]} */
function claimsOf(assertion) {
  const { module, names } = IMPORTS.exec(assertion)?.groups ?? {};
  return names?.split(", ").map((name) => `${module}::${name}`) ?? [unnamed(assertion)];
}

/** All that these generated files claim. @param {string[]} sources */
export const claimsIn = (sources) =>
  new Set(sources.flatMap((it) => it.split(START).slice(1).flatMap(claimsOf)));

/** A generated file without the known claims. It is empty if nothing is left.
 * @param {string} source @param {Set<string>} known @returns {string} */
export function newAssertions(source, known) {
  const [head = "", ...assertions] = source.split(START);
  const kept = assertions.flatMap((assertion) => {
    const { open, module, names, close } = IMPORTS.exec(assertion)?.groups ?? {};
    if (names === undefined) return known.has(unnamed(assertion)) ? [] : assertion;
    const added = names.split(", ").filter((name) => !known.has(`${module}::${name}`));
    return added.length === 0 ? [] : `${open}${added.join(", ")}${close}`;
  });
  return kept.length === 0 ? "" : head + kept.join("");
}

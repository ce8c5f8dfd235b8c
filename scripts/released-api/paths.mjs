// Finds every public path of a set of crates, following re-exports from one crate into another.

/** @import { Crate, Item } from "./rustdoc.js" */

/** An item with its public paths, the preferred one first.
 * @typedef {{ crate: Crate, item: Item, paths: string[] }} Export */

/** The released interface leaves these out, although they are `pub`. */
const INTERNAL = new Set([
  "module happens_before_protocols::engines",
  "macro happens_before_protocols::with_protocols",
]);

/** Identifies an item across crates, whose ids are unrelated. @param {Crate} crate @param {number} id */
export function keyOf(crate, id) {
  const summary = crate.paths[id];
  return summary && `${summary.kind} ${summary.path.join("::")}`;
}

/** @param {Crate} crate @param {(number | null)[]} ids @returns {Item[]} */
export const itemsOf = (crate, ids) => ids.flatMap((id) => crate.index[id ?? -1] ?? []);

/** @param {Crate} crate */
export const nameOf = (crate) => crate.index[crate.root]?.name ?? "";

/**
 * `exports` has the crates' own items by key. `modules` has the names in each public module.
 * @param {Crate[]} crates Paths in an earlier crate are preferred.
 */
export function publicPaths(crates) {
  /** @type {Map<string | undefined, { crate: Crate, item: Item }>} */
  const definitions = new Map();
  for (const crate of crates)
    for (const item of Object.values(crate.index))
      if (item.crate_id === 0 && crate.paths[item.id])
        definitions.set(keyOf(crate, item.id), { crate, item });

  /** @param {Crate} crate @param {Item} module @returns {{ name: string, key: string }[]} */
  function members(crate, module) {
    const ids = module.inner.module?.items ?? module.inner.enum?.variants ?? [];
    const items = itemsOf(crate, ids).filter(
      (it) => it.visibility === "public" || module.inner.enum,
    );
    return items.flatMap(({ id, name, inner: { use } }) => {
      // Rustdoc gives a private module no key, but a glob can still re-export its items.
      const local = use?.is_glob ? crate.index[use.id ?? -1] : undefined;
      if (local) return members(crate, local);
      const key = keyOf(crate, use ? (use.id ?? -1) : id);
      if (key === undefined) throw new Error(`cannot resolve ${use?.source ?? name}`);
      if (!use?.is_glob) return [{ name: use?.name ?? name ?? "", key }];
      const source = definitions.get(key);
      if (source === undefined) throw new Error(`cannot list the names in ${use.source}`);
      return members(source.crate, source.item);
    });
  }

  /** @type {Map<string | undefined, Export>} */
  const exports = new Map();
  /** @type {Map<string, Set<string>>} */
  const modules = new Map();
  // Breadth first, so that shorter paths come first.
  for (const root of crates) {
    const queue = itemsOf(root, [root.root]).map((item) => ({
      crate: root,
      item,
      path: nameOf(root),
    }));
    for (const { crate, item, path } of queue) {
      const found = members(crate, item).filter(
        ({ name, key }) => name !== "_" && !INTERNAL.has(key),
      );
      modules.set(path, new Set(found.map(({ name }) => name)));
      for (const { name, key } of found) {
        const definition = definitions.get(key);
        if (definition === undefined) continue;
        const entry = exports.get(key) ?? { ...definition, paths: [] };
        if (entry.paths.includes(`${path}::${name}`)) continue;
        exports.set(key, entry);
        entry.paths.push(`${path}::${name}`);
        // A whole crate that is re-exported has its paths listed under its own name.
        if (definition.item.inner.module && definition.item.id !== definition.crate.root)
          queue.push({ ...definition, path: `${path}::${name}` });
      }
    }
  }
  return { exports, modules };
}

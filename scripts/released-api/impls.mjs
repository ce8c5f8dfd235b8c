// Assertions about `impl` blocks: inherent items, and the traits that types implement.
import { itemsOf, keyOf } from "./paths.mjs";
import { generics, merged, path, type } from "./syntax.mjs";
import { assertValue } from "./values.mjs";

/** @import { Impl } from "./rustdoc.js" */
/** @import { Clauses, Scope } from "./syntax.mjs" */
/** @import { Output } from "./output.mjs" */

/** Stable Rust cannot name these traits. */
const UNSTABLE = /^trait core::.*::(Freeze|UnsafeUnpin|StructuralPartialEq|TrivialClone)$/;

/** The block's type, trait and generics, with a name for each `'_`. @param {Scope} outer @param {Impl} impl */
function header(outer, impl) {
  /** @type {string[]} */
  const lifetimes = [];
  const elided = () => {
    lifetimes.push(`'i${lifetimes.length}`);
    return `'i${lifetimes.length - 1}`;
  };
  const self = type({ ...outer, elided }, impl.for);
  /** @type {Scope} */
  const scope = { ...outer, self };
  if (impl.trait) scope.selfTrait = path(scope, impl.trait);
  const associated = itemsOf(scope.crate, impl.items).flatMap(
    ({ name, inner: { assoc_type: it } }) =>
      it?.type && it.generics.params.length === 0 ? [{ name, type: it.type }] : [],
  );
  const clauses = generics(scope, impl.generics);
  // Rustdoc's impls of auto traits leave out the bounds that the type itself declares.
  const definition = impl.is_synthetic
    ? scope.crate.index[impl.for.resolved_path?.id ?? -1]
    : undefined;
  const declared = (definition?.inner.struct ?? definition?.inner.enum)?.generics;
  if (declared) {
    const { params, predicates } = generics(scope, declared);
    clauses.params = params;
    // The compiler refuses a second `?Sized` for the same parameter.
    const isRelaxed = (/** @type {string} */ name) =>
      params.some((it) => it.startsWith(`${name}: `) && it.includes("?Sized"));
    clauses.predicates = clauses.predicates.map((it) =>
      isRelaxed(it.slice(0, it.indexOf(": "))) ? it.replace(/( \+)? \?Sized/, "") : it,
    );
    clauses.predicates.push(...predicates);
  }
  return { self, scope, associated, elided, lifetimes, clauses };
}

/** @param {Output} out @param {Scope} outer @param {Impl} impl @param {string} subject */
function assertInherent(out, outer, impl, subject) {
  const found = out.attempt("inherent impl blocks", subject, () => header(outer, impl));
  if (found === undefined) return;
  const { self, scope, lifetimes, clauses } = found;
  const all = merged({ params: lifetimes }, clauses);
  for (const item of itemsOf(scope.crate, impl.items))
    if (item.visibility === "public") assertValue(out, scope, all, `<${self}>::${item.name}`, item);
}

/** Asserts every `impl` block of the scope's crate. @param {Output} out @param {Scope} outer */
export function assertImpls(out, outer) {
  const { crate, exports } = outer;
  /** The traits of one type under the same conditions share an assertion.
   * @type {Map<string, { self: string, clauses: Clauses, traits: string[] }>} */
  const groups = new Map();
  for (const {
    crate_id: home,
    inner: { impl },
  } of Object.values(crate.index)) {
    // A blanket impl is asserted once, where it is written, and not for each type that it covers.
    if (!impl || home !== 0 || impl.blanket_impl || impl.is_negative) continue;
    const key = keyOf(crate, impl.for.resolved_path?.id ?? -1);
    const subject = exports.get(key)?.paths[0] ?? key ?? "a generic or built-in type";
    const { trait } = impl;
    if (trait === null) {
      assertInherent(out, outer, impl, subject);
      continue;
    }
    if (UNSTABLE.test(keyOf(crate, trait.id) ?? "")) continue;
    out.attempt("trait impls", `${trait.path} for ${subject}`, () => {
      const { self, scope, associated, elided, lifetimes, clauses } = header(outer, impl);
      const equalities = associated.flatMap(
        (it) =>
          out.attempt(
            "associated types",
            `${self}::${it.name}`,
            () => `${it.name} = ${type(scope, it.type)}`,
          ) ?? [],
      );
      const bound = path({ ...scope, elided }, trait, equalities);
      const all = merged({ params: lifetimes, names: lifetimes }, clauses);
      const id = JSON.stringify([self, all]);
      groups.set(id, { self, clauses: all, traits: [...(groups.get(id)?.traits ?? []), bound] });
    });
  }
  for (const { self, clauses, traits } of groups.values())
    out.lines.push(out.satisfies(self, clauses, traits.join(" + ")));
}

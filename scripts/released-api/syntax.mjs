// Prints rustdoc's types, bounds and generics as Rust that an outside crate can compile.
import { keyOf } from "./paths.mjs";

/** @import { Arguments, Bound, Crate, Generics, Param, Path, Type } from "./rustdoc.js" */
/** @import { Export } from "./paths.mjs" */

/**
 * What printing depends on. `self` replaces `Self`, `selfTrait` is the trait that `Self::Name`
 * refers to, `associated` replaces such names, and `elided` names an elided lifetime.
 * @typedef {{ crate: Crate, exports: Map<string | undefined, Export>, self?: string,
 *   selfTrait?: string, associated?: Map<string, string>, elided?: (() => string) | undefined }} Scope
 */

/** An outside crate cannot write this, so it cannot be asserted. */
export class Inexpressible extends Error {}

const STANDARD = new Set(["core", "alloc", "std"]);
/** In the prelude, or imported by `support.rs`. */
const IN_SCOPE = new Set(
  `option::Option result::Result vec::Vec string::String boxed::Box clone::Clone marker::Copy
  marker::Send marker::Sync marker::Sized marker::Unpin cmp::PartialEq cmp::Eq cmp::PartialOrd
  cmp::Ord default::Default convert::From convert::Into iter::Iterator iter::IntoIterator ops::Fn
  ops::FnMut ops::FnOnce fmt::Debug hash::Hash panic::UnwindSafe panic::RefUnwindSafe`.split(/\s+/),
);
/** Rustdoc gives the place of definition, which is often private. These are public modules. */
const FOREIGN_MODULES = Object.entries({
  "alloc::collections::btree::map::": "std::collections::btree_map",
  "alloc::collections::btree::set::": "std::collections::btree_set",
  "core::sync::atomic::": "std::sync::atomic",
  "std::sync::mpsc::": "std::sync::mpsc",
  "serde_core::de::": "serde::de",
  "serde_core::ser::": "serde",
  "serde_json::raw::": "serde_json::value",
  "clap_builder::": "clap",
});

/** @param {Scope} scope @param {number} id */
function publicName({ crate, exports }, id) {
  const own = exports.get(keyOf(crate, id))?.paths[0];
  if (own !== undefined) return own;
  const segments = crate.paths[id]?.path ?? [];
  const [home = "", module] = segments;
  const [name, full] = [segments.at(-1), segments.join("::")];
  if (home === "" || home.startsWith("happens_before") || crate.paths[id]?.crate_id === 0)
    throw new Inexpressible(`${full || "a private item"} has no public path`);
  const moved = FOREIGN_MODULES.find(([prefix]) => full.startsWith(prefix));
  if (moved) return `${moved[1]}::${name}`;
  if (!STANDARD.has(home)) return `${home}::${name}`;
  return IN_SCOPE.has(`${module}::${name}`) ? `${name}` : `std::${module}::${name}`;
}

/** @param {string[]} list */
export const angled = (list) => (list.length === 0 ? "" : `<${list.join(", ")}>`);

/** @param {string[]} list */
export const where = (list) => (list.length === 0 ? "" : ` where ${list.join(", ")}`);

/** @param {Param[]} params */
const binder = (params) => (params.length === 0 ? "" : `for${angled(params.map((p) => p.name))} `);

/** @param {Scope} scope @param {string | null} name */
const lifetime = (scope, name) => ((name ?? "'_") === "'_" ? (scope.elided?.() ?? name) : name);

/** `(A, B) -> C`, which has its own elided lifetimes.
 * @param {Scope} scope @param {Type[]} inputs @param {Type | null} output @returns {string} */
function callable(scope, inputs, output) {
  const inner = { ...scope, elided: undefined };
  const list = inputs.map((input) => type(inner, input)).join(", ");
  return `(${list})${output ? ` -> ${type(inner, output)}` : ""}`;
}

/** @param {Scope} scope @param {Arguments | null} given @param {string[]} extra @returns {string} */
function args(scope, given, extra = []) {
  if (given?.parenthesized)
    return callable(scope, given.parenthesized.inputs, given.parenthesized.output);
  const { args: list = [], constraints = [] } = given?.angle_bracketed ?? {};
  return angled([
    ...list.map((it) => {
      if (it.type) return type(scope, it.type);
      return it.const?.expr ?? lifetime(scope, it.lifetime ?? null) ?? "'_";
    }),
    ...constraints.map(({ name, binding: { equality, constraint = [] } }) =>
      equality?.type
        ? `${name} = ${type(scope, equality.type)}`
        : `${name}: ${bounds(scope, constraint)}`,
    ),
    ...extra,
  ]);
}

/** @param {Scope} scope @param {Path} it @param {string[]} [extra] Further generic arguments. */
export const path = (scope, it, extra) => publicName(scope, it.id) + args(scope, it.args, extra);

/** @param {Scope} scope @param {Bound[]} list @returns {string} */
export function bounds(scope, list) {
  const printed = list.map(({ trait_bound: bound, outlives, use = [] }) => {
    if (outlives) return lifetime(scope, outlives);
    if (!bound) return `use<${use.map((it) => it.lifetime ?? it.param).join(", ")}>`;
    const maybe = bound.modifier === "maybe" ? "?" : "";
    return binder(bound.generic_params) + maybe + path(scope, bound.trait);
  });
  return printed.join(" + ");
}

/** @param {Scope} scope @param {NonNullable<Type["qualified_path"]>} it @returns {string} */
function projection(scope, { name, args: given, self_type: base, trait }) {
  const isSelf = base.generic === "Self";
  const replacement = isSelf ? scope.associated?.get(name) : undefined;
  if (replacement !== undefined) return replacement;
  const tail = name + args(scope, given);
  // Rustdoc leaves the trait's path empty, and drops its arguments, where the source has `T::Name`.
  if (trait?.path) return `<${type(scope, base)} as ${path(scope, trait)}>::${tail}`;
  if (base.generic && !(isSelf && scope.selfTrait)) return `${type(scope, base)}::${tail}`;
  const owner = isSelf ? scope.selfTrait : trait && path(scope, trait);
  return `<${type(scope, base)} as ${owner}>::${tail}`;
}

/** @param {Scope} scope @param {Type} it @returns {string} */
export function type(scope, it) {
  if (it.resolved_path) return path(scope, it.resolved_path);
  if (it.generic) return it.generic === "Self" ? (scope.self ?? "Self") : it.generic;
  if (it.primitive) return it.primitive === "never" ? "!" : it.primitive;
  if (it.slice) return `[${type(scope, it.slice)}]`;
  if (it.qualified_path) return projection(scope, it.qualified_path);
  if (it.impl_trait) return `impl ${bounds(scope, it.impl_trait)}`;
  if (it.tuple)
    return `(${it.tuple.map((part) => type(scope, part)).join(", ")}${it.tuple.length === 1 ? "," : ""})`;
  if (it.array) {
    if (!/^\w+$/.test(it.array.len) || it.array.len === "_")
      throw new Inexpressible(`the array length ${it.array.len} is an expression`);
    return `[${type(scope, it.array.type)}; ${it.array.len}]`;
  }
  if (it.borrowed_ref) {
    const { lifetime: given, is_mutable: isMutable, type: target } = it.borrowed_ref;
    const [name, text] = [lifetime(scope, given), type(scope, target)];
    const isSum = (target.dyn_trait ?? target.impl_trait) && text.includes(" + ");
    return `&${name ? `${name} ` : ""}${isMutable ? "mut " : ""}${isSum ? `(${text})` : text}`;
  }
  if (it.function_pointer) {
    const { sig, generic_params: params } = it.function_pointer;
    const inputs = sig.inputs.map(([, input]) => input);
    return `${binder(params)}fn${callable(scope, inputs, sig.output)}`;
  }
  if (it.dyn_trait) {
    const parts = it.dyn_trait.traits.map((t) => binder(t.generic_params) + path(scope, t.trait));
    if (it.dyn_trait.lifetime) parts.push(lifetime(scope, it.dyn_trait.lifetime) ?? "'_");
    return `dyn ${parts.join(" + ")}`;
  }
  throw new Inexpressible(`the generator cannot print ${JSON.stringify(it)}`);
}

/** Generic parameters as they are declared and as they are passed on, and their where clauses.
 * @typedef {{ params: string[], names: string[], predicates: string[] }} Clauses */

/** @type {Clauses} */
export const NO_CLAUSES = { params: [], names: [], predicates: [] };

/** @param {Scope} scope @param {Generics} it @returns {Clauses} */
export function generics(scope, it) {
  // The synthetic ones stand for `impl Trait` arguments.
  const declared = it.params.filter(({ kind }) => !kind.type?.is_synthetic);
  const params = declared.map(({ name, kind }) => {
    if (kind.const) return `const ${name}: ${type(scope, kind.const.type)}`;
    const list = kind.lifetime?.outlives.join(" + ") ?? bounds(scope, kind.type?.bounds ?? []);
    return list === "" ? name : `${name}: ${list}`;
  });
  const predicates = it.where_predicates.map(({ bound_predicate: on, lifetime_predicate: of }) => {
    if (on)
      return `${binder(on.generic_params)}${type(scope, on.type)}: ${bounds(scope, on.bounds)}`;
    if (of) return `${of.lifetime}: ${of.outlives.join(" + ")}`;
    throw new Inexpressible("the generator cannot print an equality in a where clause");
  });
  return { params, names: declared.map(({ name }) => name), predicates };
}

/** @param {string[]} list */
const lifetimesFirst = (list) => [
  ...list.filter((it) => it.startsWith("'")),
  ...list.filter((it) => !it.startsWith("'")),
];

/** @param {...Partial<Clauses>} parts @returns {Clauses} */
export const merged = (...parts) => ({
  params: lifetimesFirst(parts.flatMap((it) => it.params ?? [])),
  names: lifetimesFirst(parts.flatMap((it) => it.names ?? [])),
  predicates: parts.flatMap((it) => it.predicates ?? []),
});

// Assertions about structs, enums and type aliases.
import { itemsOf, keyOf } from "./paths.mjs";
import { angled, bounds, generics, merged, path as pathOf, type } from "./syntax.mjs";

/** @import { Generics, Item, Shape, Type } from "./rustdoc.js" */
/** @import { Clauses, Scope } from "./syntax.mjs" */
/** @import { Output } from "./output.mjs" */

/** @param {Item} item */
const isExhaustive = (item) => !item.attrs.includes("non_exhaustive");

/** The public fields of a struct or a variant, and whether callers can build it.
 * @param {Scope} scope @param {Item} item @param {Shape} shape */
function fieldsOf(scope, item, shape) {
  const { tuple, plain, struct = plain } = typeof shape === "string" ? {} : shape;
  const fields = itemsOf(scope.crate, tuple ?? struct?.fields ?? []);
  const hasPrivate = tuple?.includes(null) ?? struct?.has_stripped_fields ?? false;
  return {
    fields,
    isNamed: struct !== undefined,
    isTuple: tuple !== undefined,
    isOpen: isExhaustive(item) && !hasPrivate,
  };
}

/** A match arm that checks the fields' names and types. It has no `..` if callers need none.
 * @param {Output} out @param {Scope} scope @param {string} path @param {Item} item @param {Shape} shape */
function arm(out, scope, path, item, shape) {
  const { fields, isNamed, isTuple, isOpen } = fieldsOf(scope, item, shape);
  const checks = fields.map(({ name, inner: { struct_field: field = {} } }, at) =>
    out.attempt(
      "field types",
      `${path}.${name}`,
      () => `of(f${at}).is::<${type(scope, field)}>(); `,
    ),
  );
  const named = [
    ...fields.map(({ name }, at) => `${raw(name)}: f${at}`),
    ...(isOpen ? [] : [".."]),
  ];
  const positional = isTuple ? `(${fields.map((_, at) => `f${at}`).join(", ")})` : "";
  // Only braces work through the alias of a renamed struct.
  const needsBraces = isNamed || !isOpen || item.inner.struct;
  return `${path}${needsBraces ? ` { ${named.join(", ")} }` : positional} => { ${checks.join("")}}`;
}

/** @param {string | null} name */
const raw = (name) =>
  /^(type|ref|in|match|move|loop|gen|final)$/.test(name ?? "") ? `r#${name}` : name;

/** @param {Output} out @param {Clauses} clauses @param {string} first @param {string} second */
const same = (out, clauses, first, second) =>
  out.fn(first, clauses, `(a: Type<${first}>) -> Type<${second}>`, "a");

/** An alias need not declare the bounds that its target relies on. This finds them, as pairs of a
 * parameter and a bound. @param {Scope} scope @param {Type} target @returns {[string, string][]} */
function impliedBounds(scope, target) {
  const { qualified_path: projection, resolved_path: named, tuple = [] } = target;
  if (projection) {
    const { self_type: base, trait } = projection;
    return base.generic && trait
      ? [[base.generic, pathOf(scope, trait)]]
      : impliedBounds(scope, base);
  }
  if (!named) return tuple.flatMap((part) => impliedBounds(scope, part));
  const given = named.args?.angle_bracketed?.args ?? [];
  const found = given.flatMap((it) => (it.type ? impliedBounds(scope, it.type) : []));
  const definition = scope.exports.get(keyOf(scope.crate, named.id));
  if (definition === undefined) return found;
  const home = { ...scope, crate: definition.crate };
  const { struct, enum: enumeration, type_alias: alias } = definition.item.inner;
  const inherited = alias ? impliedBounds(home, alias.type) : [];
  for (const [at, { name, kind }] of (struct ?? enumeration ?? alias)?.generics.params.entries() ??
    []) {
    const passed = given[at]?.type?.generic;
    if (passed === undefined) continue;
    if (kind.type?.bounds.length) found.push([passed, bounds(home, kind.type.bounds)]);
    for (const [param, bound] of inherited) if (param === name) found.push([passed, bound]);
  }
  return found;
}

/** @param {Output} out @param {Scope} scope @param {Clauses} clauses @param {string} path @param {Generics} declared */
function assertDefaults(out, scope, clauses, path, { params }) {
  const first = params.findIndex(({ kind }) => kind.type?.default ?? kind.const?.default);
  if (first < 0) return;
  out.assert("default type parameters", path, () => {
    const given = clauses.names.slice(0, first);
    const defaults = params
      .slice(first)
      .map(({ kind }) => kind.const?.default ?? type(scope, kind.type?.default ?? {}));
    const predicates = clauses.predicates.filter((it) =>
      given.some((name) => it.startsWith(`${name}:`)),
    );
    const shorter = merged({ params: clauses.params.slice(0, first), predicates });
    return same(out, shorter, path + angled(given), path + angled([...given, ...defaults]));
  });
}

/** Asserts the item if it is a struct, an enum or a type alias.
 * @param {Output} out @param {Scope} outer @param {string[]} paths @param {Item} item */
export function assertType(out, outer, [path = "", ...others], item) {
  const { struct, enum: enumeration, type_alias: alias } = item.inner;
  const declared = (struct ?? enumeration ?? alias)?.generics;
  if (declared === undefined) return;
  const clauses = out.attempt("types", path, () =>
    merged(generics(outer, declared), {
      predicates: [...new Set(impliedBounds(outer, alias?.type ?? {}).map((it) => it.join(": ")))],
    }),
  );
  if (clauses === undefined) return;
  const self = path + angled(clauses.names);
  const scope = { ...outer, self };
  const matching = (/** @type {string[]} */ arms) =>
    out.fn(
      path,
      clauses,
      `(a: &${self})`,
      `match ${arms.length === 0 ? "*" : ""}a {${arms.map((it) => `\n    ${it}`).join("")}\n}`,
    );

  for (const other of others)
    out.assert("further paths of the same type", other, () =>
      same(out, clauses, other + angled(clauses.names), self),
    );
  assertDefaults(out, scope, clauses, path, declared);
  if (alias)
    out.assert("type aliases", path, () => same(out, clauses, self, type(scope, alias.type)));
  if (enumeration) {
    const isClosed = isExhaustive(item) && !enumeration.has_stripped_variants;
    const arms = itemsOf(scope.crate, enumeration.variants).map((variant) =>
      arm(out, scope, `${path}::${variant.name}`, variant, variant.inner.variant?.kind ?? "plain"),
    );
    out.count("variants", arms.length);
    if (isClosed) out.assert("exhaustive enums", path, () => matching(arms));
    else out.assert("non-exhaustive enums", path, () => matching([...arms, "_ => {}"]));
  }
  if (struct) {
    const { fields, isNamed, isTuple, isOpen } = fieldsOf(scope, item, struct.kind);
    if (isOpen || fields.length > 0)
      out.assert(
        isOpen ? "structs that callers build" : "other structs with public fields",
        path,
        () => matching([arm(out, scope, path, item, struct.kind)]),
      );
    if (isOpen && !isNamed) {
      const values = isTuple ? `(${fields.map(() => "any()").join(", ")})` : "";
      for (const each of [path, ...others])
        out.assert("tuple and unit constructors", each, () =>
          out.fn(each, clauses, `() -> ${self}`, each + values),
        );
    }
  }
}

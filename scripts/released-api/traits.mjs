// Assertions about traits, both for those who call them and for those who implement them.
import { itemsOf } from "./paths.mjs";
import { angled, bounds, generics, Inexpressible, merged, type, where } from "./syntax.mjs";
import { assertValue } from "./values.mjs";

/** @import { Item, Trait } from "./rustdoc.js" */
/** @import { Scope } from "./syntax.mjs" */
/** @import { Output } from "./output.mjs" */

/** @param {Item} item */
const isRequired = ({ inner }) =>
  !(inner.function?.has_body ?? inner.assoc_const?.value ?? inner.assoc_type?.type);

/** @param {Scope} scope @param {Trait} trait */
const hasBlanketImpl = ({ crate }, trait) =>
  itemsOf(crate, trait.implementations).some(({ inner }) => inner.impl?.for.generic);

/** @param {Scope} scope @param {Item} item */
function definition(scope, { name, inner }) {
  if (inner.assoc_const) return `const ${name}: ${type(scope, inner.assoc_const.type)} = panic!();`;
  if (!inner.function) return `type ${name} = ${name}_;`;
  const { sig, generics: declared } = inner.function;
  const { params, predicates } = generics(scope, declared);
  const inputs = sig.inputs.map(
    ([input, it]) => `${input === "self" ? "self" : "_"}: ${type(scope, it)}`,
  );
  const output = sig.output ? ` -> ${type(scope, sig.output)}` : "";
  const isIterator = output.startsWith(" -> impl Iterator<");
  if (output.includes("impl ") && !isIterator)
    throw new Inexpressible(`the generator has no value for ${name} to return`);
  const body = isIterator ? "std::iter::empty()" : "any()";
  return `fn ${name}${angled(params)}(${inputs.join(", ")})${output}${where(predicates)} { ${body} }`;
}

/**
 * An implementation with these items. Its associated types are parameters with only the released
 * bounds, and it assumes only the released supertraits, so a stricter trait rejects it.
 * @param {Output} out @param {Scope} outer @param {string} path @param {Trait} trait @param {Item[]} items
 */
function implementation(out, outer, path, trait, items) {
  const types = items.filter(({ inner }) => inner.assoc_type);
  if (types.some(({ inner }) => inner.assoc_type?.generics.params.length))
    throw new Inexpressible("it has a generic associated type");
  const scope = { ...outer, associated: new Map(types.map(({ name }) => [`${name}`, `${name}_`])) };
  const own = generics(scope, trait.generics);
  // A type that contains `A` cannot overlap with an `impl<A> Trait<A> for A`.
  const contained = hasBlanketImpl(scope, trait) ? own.names.filter((it) => /^\w/.test(it)) : [];
  const names = ["This", ...scope.associated.values(), ...contained];
  const { params, predicates } = merged(own, {
    params: [
      "This",
      ...types.map(
        ({ name, inner }) => `${name}_: ${bounds(scope, inner.assoc_type?.bounds ?? [])}`,
      ),
    ],
    predicates: trait.bounds.length > 0 ? [`Self: ${bounds(scope, trait.bounds)}`] : [],
  });
  const probe = out.name(path) + angled(names);
  return [
    `struct ${probe}(${names.map((name) => `Type<${name}>`).join(", ")});`,
    `impl${angled(params)} ${path}${angled(own.names)} for ${probe}${where(predicates)} {`,
    ...items.map((item) => `    ${definition(scope, item)}`),
    "}",
  ].join("\n");
}

/** @param {Output} out @param {Scope} outer @param {string[]} paths @param {Trait} trait */
export function assertTrait(out, outer, [path = "", ...others], trait) {
  const items = itemsOf(outer.crate, trait.items);
  const required = items.filter(isRequired);
  // Such a trait only names its supertraits, and nobody else can implement it.
  if (items.length > 0 || !hasBlanketImpl(outer, trait))
    out.assert("traits implemented with only the required items", path, () =>
      implementation(out, outer, path, trait, required),
    );
  if (required.length < items.length)
    out.assert("traits implemented with every item", path, () =>
      implementation(out, outer, path, trait, items),
    );

  const scope = { ...outer, self: "This" };
  const own = out.attempt("traits", path, () => generics(scope, trait.generics));
  if (own === undefined) return;
  const bound = path + angled(own.names);
  const caller = merged(own, { params: [`This: ${bound}`], names: ["This"] });
  for (const other of others)
    out.assert("further paths of the same trait", other, () =>
      out.satisfies("This", caller, other + angled(own.names)),
    );
  if (trait.bounds.length > 0)
    out.assert("supertraits", path, () =>
      out.satisfies("This", caller, bounds(scope, trait.bounds)),
    );
  for (const item of items) {
    const member = `<This as ${bound}>::${item.name}`;
    const promised =
      item.inner.assoc_type?.bounds.filter((it) => it.trait_bound?.modifier !== "maybe") ?? [];
    if (promised.length > 0)
      out.assert("bounds of associated types", member, () =>
        out.satisfies(member, caller, bounds(scope, promised)),
      );
    assertValue(out, scope, caller, member, item);
  }
  if (trait.is_dyn_compatible)
    out.assert("traits usable with dyn", path, () => {
      const types = items
        .filter(({ inner }) => inner.assoc_type)
        .map(({ name }) => `${name} = This::${name}`);
      return out.fn(path, caller, `(a: &dyn ${path}${angled([...own.names, ...types])})`, "");
    });
}

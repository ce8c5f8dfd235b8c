// Assertions about functions, constants and statics, whether free or associated.
import { generics, Inexpressible, merged, type } from "./syntax.mjs";

/** @import { Callable, Item, Type } from "./rustdoc.js" */
/** @import { Clauses, Scope } from "./syntax.mjs" */
/** @import { Output } from "./output.mjs" */

/**
 * A function with the released signature that calls today's. Unlike a function pointer, this also
 * covers `impl Trait` and `const`. The result goes into a tuple so that it cannot be coerced.
 * @param {Output} out @param {Scope} scope @param {Clauses} outer @param {string} path @param {Callable} it
 */
function call(out, scope, outer, path, { sig, generics: declared, header }) {
  if (header.is_async || header.is_unsafe)
    throw new Inexpressible("the generator cannot call an async or unsafe function");
  const own = generics(scope, declared);
  const receiver = sig.inputs[0]?.[0] === "self" ? sig.inputs[0][1].borrowed_ref : undefined;
  // Without `&self`, the result's elided lifetimes need the receiver's by name.
  const borrow = receiver?.lifetime?.replace(/^'_$/, "'this") ?? "'this";
  const borrowing = receiver ? { ...scope, elided: () => borrow } : scope;
  const result = sig.output ? type(borrowing, sig.output) : "()";
  const isNamed = result.includes("'this");
  const inputs = sig.inputs.map(
    ([, input], at) => `a${at}: ${type(at === 0 && isNamed ? borrowing : scope, input)}`,
  );
  const clauses = merged({ params: isNamed ? ["'this"] : [] }, outer, own);
  const passed = own.names.filter((name) => !name.startsWith("'"));
  const turbofish = passed.length === 0 ? "" : `::<${passed.join(", ")}>`;
  const called = `${path}${turbofish}(${inputs.map((_, at) => `a${at}`).join(", ")})`;
  const [output, body] =
    result === "!" ? ["!", called] : [`(${result},)`, `let r = (${called},); r`];
  const text = out.fn(path, clauses, `(${inputs.join(", ")}) -> ${output}`, body);
  return header.is_const ? `const ${text}` : text;
}

/** Lists may grow, so an array's length is left out. @param {Scope} scope @param {string} path @param {Type} it */
function hasType(scope, path, it) {
  const array = it.array ?? it.borrowed_ref?.type.array;
  if (array) return `element(${it.array ? "&" : ""}${path}).is::<${type(scope, array.type)}>();`;
  return `of(&${path}).is::<${type(scope, it)}>();`;
}

/** Asserts the item if it is a function, a constant or a static.
 * @param {Output} out @param {Scope} scope @param {Clauses} outer @param {string} path @param {Item} item */
export function assertValue(out, scope, outer, path, { inner }) {
  const { function: fn } = inner;
  const value = inner.constant ?? inner.static ?? inner.assoc_const;
  if (
    fn &&
    !out.assert("function signatures", path, () => call(out, scope, outer, path, fn)) &&
    fn.generics.params.length === 0
  )
    out.assert("functions, by name only", path, () =>
      out.fn(path, outer, "()", `let _ = ${path};`),
    );
  if (value)
    out.assert("types of constants and statics", path, () =>
      out.fn(path, outer, "()", hasType(scope, path, value.type)),
    );
}

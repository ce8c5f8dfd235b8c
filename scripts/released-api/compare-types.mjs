// Compares a released TypeScript type with today's, member by member. Assignability would not do:
// it overlooks a removed optional member or parameter, and rejects any class with private fields.
import { ts } from "./compiler.mjs";

/** @import TS from "../../node_modules/@custom-elements-manifest/analyzer/node_modules/typescript/lib/typescript.js" */

/** Whether the package hands out values of a type, or callers pass them in. @typedef {"out" | "in"} Flow */

/** @param {TS.Symbol | undefined} symbol */
const isBuiltIn = (symbol) =>
  symbol?.declarations?.some((it) => it.getSourceFile().hasNoDefaultLib) ?? false;

/** @param {TS.Symbol} symbol @param {TS.ModifierFlags} flags */
const hasModifier = (symbol, flags) =>
  symbol.declarations?.some((it) => ts.getCombinedModifierFlags(it) & flags) ?? false;

/** @param {TS.Symbol} it */
const isPublic = (it) =>
  !it.name.startsWith("#") && it.name !== "prototype" && !hasModifier(it, ts.ModifierFlags.Private);

/** @param {TS.Symbol} it */
const isOptional = (it) => (it.flags & ts.SymbolFlags.Optional) !== 0;

/** @param {TS.Symbol} it */
const isReadOnly = (it) =>
  hasModifier(it, ts.ModifierFlags.Readonly) ||
  ((it.flags & ts.SymbolFlags.GetAccessor) !== 0 && (it.flags & ts.SymbolFlags.SetAccessor) === 0);

/** @param {TS.Symbol} parameter */
function isRequired({ valueDeclaration: it }) {
  return it !== undefined && ts.isParameter(it) && !it.questionToken && !it.dotDotDotToken;
}

/** @param {TS.Type} it @returns {it is TS.TypeReference} */
const isReference = (it) =>
  "target" in it &&
  "objectFlags" in it &&
  (Number(it.objectFlags) & ts.ObjectFlags.Reference) !== 0;

/** @param {TS.Type} it */
const alternatives = (it) => (it.isUnion() ? it.types : [it]);

/** @param {TS.TypeChecker} checker @param {TS.Type} it */
const show = (checker, it) => checker.typeToString(it, undefined, ts.TypeFormatFlags.NoTruncation);

/** The name of a type that is compared by name, or undefined for one that is compared by members.
 * @param {TS.TypeChecker} checker @param {TS.Type} it */
function nominal(checker, it) {
  if (it.flags & ts.TypeFlags.TypeParameter) return "a type parameter";
  if (!(it.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection))) return show(checker, it);
  if (isReference(it) && checker.isTupleType(it))
    return `a tuple of ${checker.getTypeArguments(it).length}`;
  const symbol = it.getSymbol();
  return symbol && symbol.flags & ts.SymbolFlags.Interface && isBuiltIn(symbol)
    ? symbol.name
    : undefined;
}

export class Comparison {
  #old;
  #new;
  /** The pairs that are being compared or were found compatible, so that recursive types end.
   * @type {Record<Flow, Map<TS.Type, Set<TS.Type>>>} */
  #assumed = { in: new Map(), out: new Map() };

  /** @param {TS.TypeChecker} released @param {TS.TypeChecker} current */
  constructor(released, current) {
    this.#old = released;
    this.#new = current;
  }

  /** The breaks between two types, each as a sentence that starts with `at`.
   * @param {string} at @param {TS.Type} before @param {TS.Type} now @param {Flow} flow @returns {string[]} */
  types(at, before, now, flow) {
    const assumed = this.#assumed[flow].get(before) ?? new Set();
    if (assumed.has(now)) return [];
    this.#assumed[flow].set(before, assumed.add(now));
    const found = this.#unions(at, before, now, flow);
    if (found.length > 0) assumed.delete(now);
    return found;
  }

  /** Every alternative must remain. A type that is handed out may gain none, or a `switch` breaks.
   * @param {string} at @param {TS.Type} before @param {TS.Type} now @param {Flow} flow */
  #unions(at, before, now, flow) {
    if (flow === "in" && now.flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown)) return [];
    const unmatched = new Set(alternatives(now));
    const found = alternatives(before).flatMap((old) => {
      const names = [nominal(this.#old, old)];
      if (flow === "in" && old.isLiteral()) names.push(typeof old.value);
      const [best] = alternatives(now)
        .filter((it) => names.includes(nominal(this.#new, it)))
        .map((it) => ({ it, breaks: this.#sameKind(at, old, it, flow) }))
        .toSorted((a, b) => a.breaks.length - b.breaks.length);
      if (best === undefined)
        return [`${at} no longer has ${show(this.#old, old)}: it is ${show(this.#new, now)}`];
      unmatched.delete(best.it);
      return best.breaks;
    });
    if (flow === "in" || found.length > 0) return found;
    return [...unmatched].map((it) => `${at} can now also be ${show(this.#new, it)}`);
  }

  /** @param {string} at @param {TS.Type} before @param {TS.Type} now @param {Flow} flow @returns {string[]} */
  #sameKind(at, before, now, flow) {
    if (before.flags & ts.TypeFlags.TypeParameter) {
      const limit = this.#new.getBaseConstraintOfType(now);
      const released = this.#old.getBaseConstraintOfType(before);
      if (limit === undefined) return [];
      return released ? this.types(at, released, limit, "in") : [`${at} is now constrained`];
    }
    if (nominal(this.#old, before) === undefined)
      return [...this.#members(at, before, now, flow), ...this.#calls(at, before, now, flow)];
    if (!isReference(before) || !isReference(now)) return [];
    const given = this.#new.getTypeArguments(now);
    // A class or an interface has `this` as a last, implicit argument.
    return this.#old
      .getTypeArguments(before)
      .slice(0, before.target.typeParameters?.length ?? 0)
      .flatMap((old, place) =>
        given[place] ? this.types(`${at}<${place}>`, old, given[place], flow) : [],
      );
  }

  /** @param {string} at @param {TS.Type} before @param {TS.Type} now @param {Flow} flow */
  #members(at, before, now, flow) {
    const today = new Map(
      now
        .getProperties()
        .filter(isPublic)
        .map((it) => [it.name.replace(/@\d+$/, ""), it]),
    );
    const found = before
      .getProperties()
      .filter(isPublic)
      .flatMap((old) => {
        // The name of a member such as `[Symbol.iterator]` ends with a number that varies.
        const name = old.name.replace(/@\d+$/, "");
        const it = today.get(name);
        today.delete(name);
        return this.member(`${at}.${name}`, old, it, flow);
      });
    if (flow === "in")
      for (const [name, it] of today)
        if (!isOptional(it)) found.push(`${at}.${name} is now required`);
    for (const { keyType, type } of this.#old.getIndexInfosOfType(before)) {
      const key = show(this.#old, keyType);
      const index = this.#new
        .getIndexInfosOfType(now)
        .find((it) => show(this.#new, it.keyType) === key);
      found.push(
        ...(index
          ? this.types(`${at}[${key}]`, type, index.type, flow)
          : [`${at}[${key}] was removed`]),
      );
    }
    return found;
  }

  /** @param {string} at @param {TS.Symbol} before @param {TS.Symbol | undefined} now @param {Flow} flow */
  member(at, before, now, flow) {
    if (now === undefined) return [`${at} was removed`];
    if (before.declarations?.every((it) => it.getSourceFile().hasNoDefaultLib) && isBuiltIn(now))
      return [];
    if (flow === "out" && isOptional(now) && !isOptional(before)) return [`${at} is now optional`];
    if (flow === "in" && isOptional(before) && !isOptional(now)) return [`${at} is now required`];
    if (flow === "out" && isReadOnly(now) && !isReadOnly(before)) return [`${at} is now read-only`];
    return this.types(at, this.#old.getTypeOfSymbol(before), this.#new.getTypeOfSymbol(now), flow);
  }

  /** Each released overload needs one that is compatible with it.
   * @param {string} at @param {TS.Type} before @param {TS.Type} now @param {Flow} flow */
  #calls(at, before, now, flow) {
    return [ts.SignatureKind.Call, ts.SignatureKind.Construct].flatMap((kind) => {
      const today = usable(this.#new.getSignaturesOfType(now, kind));
      return usable(this.#old.getSignaturesOfType(before, kind)).flatMap((old) => {
        const [best] = today
          .map((it) => this.#signature(at, old, it, flow))
          .toSorted((a, b) => a.length - b.length);
        return best ?? [`${at} can no longer be called`];
      });
    });
  }

  /** @param {string} at @param {TS.Signature} before @param {TS.Signature} now @param {Flow} flow */
  #signature(at, before, now, flow) {
    const found = before.parameters.flatMap((old, place) => {
      const it = now.parameters[place];
      if (it === undefined) return [`${at}(${old.name}) was removed`];
      const [released, current] = [this.#old.getTypeOfSymbol(old), this.#new.getTypeOfSymbol(it)];
      return this.types(`${at}(${old.name})`, released, current, flow === "out" ? "in" : "out");
    });
    // A caller's own function may ignore further arguments.
    for (const [place, it] of flow === "out" ? now.parameters.entries() : []) {
      const old = before.parameters[place];
      if (isRequired(it) && !(old && isRequired(old)))
        found.push(`${at}(${it.name}) is now required`);
    }
    const result = before.getReturnType();
    if (flow === "out" && result.flags & ts.TypeFlags.Void) return found;
    return [...found, ...this.types(`${at}()`, result, now.getReturnType(), flow)];
  }
}

/** Without private constructors. @param {readonly TS.Signature[]} signatures */
function usable(signatures) {
  return signatures.filter(
    ({ declaration: it }) => !it || !(ts.getCombinedModifierFlags(it) & ts.ModifierFlags.Private),
  );
}

// Compares what a released package's entry points declare with what today's declare.
import { Comparison } from "./compare-types.mjs";
import { ts } from "./compiler.mjs";

/** @import TS from "../../node_modules/@custom-elements-manifest/analyzer/node_modules/typescript/lib/typescript.js" */

/** The file of declarations for each entry point. @typedef {Map<string, string>} Entries */

/** @type {TS.CompilerOptions} */
const OPTIONS = {
  strict: true,
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  lib: ["lib.esnext.d.ts", "lib.dom.d.ts"],
  types: [],
};

/** The built-in declarations take most of the time, so they are parsed once.
 * @type {Map<string, TS.SourceFile>} */
const builtIn = new Map();

/** @param {string} entry */
function load(entry) {
  const host = ts.createCompilerHost(OPTIONS);
  const parse = host.getSourceFile.bind(host);
  host.getSourceFile = (name, ...rest) => {
    const file = builtIn.get(name) ?? parse(name, ...rest);
    if (file?.hasNoDefaultLib) builtIn.set(name, file);
    return file;
  };
  const program = ts.createProgram([entry], OPTIONS, host);
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(entry);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${entry} is missing, or is not a module`);
  const exports = new Map(checker.getExportsOfModule(module).map((it) => [it.name, it]));
  const files = program.getSourceFiles().filter((file) => !file.hasNoDefaultLib);
  return { checker, exports, globals: globalsOf(checker, files) };
}

/** The members that `declare global` adds to interfaces. @param {TS.TypeChecker} checker @param {TS.SourceFile[]} files */
function globalsOf(checker, files) {
  /** @type {Map<string, TS.Symbol>} */
  const found = new Map();
  for (const block of files.flatMap((file) => file.statements.filter(ts.isModuleDeclaration))) {
    if (block.name.text !== "global" || !block.body || !ts.isModuleBlock(block.body)) continue;
    for (const { name, members } of block.body.statements.filter(ts.isInterfaceDeclaration))
      for (const member of members) {
        const symbol = member.name && checker.getSymbolAtLocation(member.name);
        if (symbol) found.set(`${name.text}.${symbol.name}`, symbol);
      }
  }
  return found;
}

/** What an export means as a value and as a type. @param {TS.TypeChecker} checker @param {TS.Symbol} exported */
function meanings(checker, exported) {
  const symbol =
    exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
  const isValue =
    symbol.flags & ts.SymbolFlags.Value &&
    !exported.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration);
  return {
    value: isValue ? checker.getTypeOfSymbol(symbol) : undefined,
    type: symbol.flags & ts.SymbolFlags.Type ? checker.getDeclaredTypeOfSymbol(symbol) : undefined,
  };
}

/** @param {string} releasedFile @param {string} currentFile */
function entryBreaks(releasedFile, currentFile) {
  const [released, current] = [load(releasedFile), load(currentFile)];
  const compare = new Comparison(released.checker, current.checker);
  const exports = [...released.exports].flatMap(([name, symbol]) => {
    const today = current.exports.get(name);
    if (today === undefined) return [`${name} was removed`];
    const [before, now] = [meanings(released.checker, symbol), meanings(current.checker, today)];
    return /** @type {const} */ (["type", "value"]).flatMap((meaning) => {
      if (before[meaning] === undefined) return [];
      if (now[meaning] === undefined) return [`${name} is no longer a ${meaning}`];
      return compare.types(name, before[meaning], now[meaning], "out");
    });
  });
  const globals = [...released.globals].flatMap(([name, symbol]) =>
    compare.member(name, symbol, current.globals.get(name), "out"),
  );
  return [...exports, ...globals];
}

/** What a program written against the released declarations would miss today.
 * @param {Entries} released @param {Entries} current @returns {string[]} */
export function declarationBreaks(released, current) {
  return [...released].flatMap(([name, file]) => {
    const today = current.get(name);
    if (today === undefined) return [`${name} was removed`];
    return entryBreaks(file, today).map((found) => `${name}: ${found}`);
  });
}

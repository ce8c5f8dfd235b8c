// One instance of QuickJS, as wasm/src/sandbox.rs drives it. It holds none of the sandbox's rules,
// which are in sandbox/src/javascript/. Imports, exports and counters are passed by their index.

export type Names = [imports: string[], exports: string[], counters: string[]];

/** Handles a call to an import. Returning undefined terminates the node. */
export type Answer = (caller: QuickJs, index: number, ...values: number[]) => number | undefined;

export class QuickJs {
  readonly #memory: WebAssembly.Memory;
  readonly #functions: Function[];
  readonly #counters: WebAssembly.Global[];

  constructor(module: WebAssembly.Module, [imports, functions, counters]: Names, answer: Answer) {
    const host: WebAssembly.ModuleImports = {};
    for (const [index, name] of imports.entries())
      host[name] = (a = 0, b: number | bigint = 0, c = 0, d = 0, e = 0) => {
        const result = answer(this, index, a, Number(b), c, d, e);
        // This unwinds QuickJS up to `call`, so the program cannot catch it.
        if (result === undefined) throw new WebAssembly.RuntimeError(name);
        return result;
      };
    const { exports } = new WebAssembly.Instance(module, {
      env: host,
      wasi_snapshot_preview1: host,
    });
    const exported = <T>(name: string, kind: new (...values: never[]) => T): T => {
      const value = exports[name];
      if (value instanceof kind) return value;
      throw new WebAssembly.LinkError(name);
    };
    this.#memory = exported("memory", WebAssembly.Memory);
    this.#functions = functions.map((name) => exported(name, Function));
    this.#counters = counters.map((name) => exported(name, WebAssembly.Global));
  }

  call(index: number, a: number, b: number, c: number, d: number): number {
    return this.#functions[index]?.(a, b, c, d) ?? 0;
  }

  counter(index: number): number {
    return this.#counters[index]?.value;
  }

  setCounter(index: number, value: number): void {
    const counter = this.#counters[index];
    if (counter) counter.value = value;
  }

  memoryBytes(): number {
    return this.#memory.buffer.byteLength;
  }

  grow(pages: number): void {
    this.#memory.grow(pages);
  }

  /** A view of the memory, which the caller copies at once. */
  read(address: number, length: number): Uint8Array {
    return new Uint8Array(this.#memory.buffer, address, length);
  }

  write(address: number, bytes: Uint8Array): void {
    this.read(address, bytes.length).set(bytes);
  }
}

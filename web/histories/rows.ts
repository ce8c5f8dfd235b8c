// A read-only table of a history's operations, one per row, in the typed arrays that the checker
// returns. Labels are decoded on demand.

/** The outcome of an operation, as stored in the `fate` column. */
export const Fate = { Returned: 0, Open: 1, Failed: 2 } as const;

/** The return position of an operation that never returned. */
export const NEVER = 0xffff_ffff;

/** A numeric column with one entry per row, or the labels as UTF-8. */
export type Column = Uint32Array<ArrayBuffer> | Uint8Array<ArrayBuffer> | Float64Array<ArrayBuffer>;

/** No row. */
export const NONE = -1;

const NO_ROWS = new Uint32Array(0);
const decoder = new TextDecoder();

/** The operations of a history, in columnar form. */
export class Rows {
  readonly process: Uint32Array;
  readonly key: Uint32Array;
  /** The positions of the call and the return among all events. */
  readonly call: Uint32Array;
  readonly end: Uint32Array;
  /** The lines or record indexes of the call and the return in the file. */
  readonly callAt: Uint32Array;
  readonly endAt: Uint32Array;
  readonly fate: Uint32Array;
  /** The call time in µs, or NaN if it was not recorded. */
  readonly time: Float64Array;
  /** The return time in µs, or NaN if it was not recorded or the operation never returned. */
  readonly endTime: Float64Array;
  readonly #labelEnds: Uint32Array;
  readonly #labels: Uint8Array;

  /** Takes the columns in the order in which `wasm/checker` returns them. */
  constructor(columns: readonly (Uint32Array | Uint8Array | Float64Array)[]) {
    const numbers = (index: number): Uint32Array => {
      const column = columns[index];
      return column instanceof Uint32Array ? column : NO_ROWS;
    };
    this.process = numbers(0);
    this.key = numbers(1);
    this.call = numbers(2);
    this.end = numbers(3);
    this.callAt = numbers(4);
    this.endAt = numbers(5);
    this.fate = numbers(6);
    this.#labelEnds = numbers(7);
    const labels = columns[8];
    this.#labels = labels instanceof Uint8Array ? labels : new Uint8Array(0);
    const times = (index: number): Float64Array => {
      const column = columns[index];
      return column instanceof Float64Array ? column : new Float64Array(0);
    };
    this.time = times(9);
    this.endTime = times(10);
  }

  get length(): number {
    return this.call.length;
  }

  /** The short label of an operation. */
  label(row: number): string {
    const begin = row === 0 ? 0 : (this.#labelEnds[row - 1] ?? 0);
    return decoder.decode(this.#labels.subarray(begin, this.#labelEnds[row] ?? begin));
  }
}

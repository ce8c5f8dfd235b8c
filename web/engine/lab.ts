// The interface of `wasm/src/lab.rs`, which tests a program against a stage of the Raft lab.

/** A run that does not pass. */
export interface LabFailure {
  readonly seed: number;
  readonly scenario: string;
  /** The violation with its hint, or why there is no verdict. */
  readonly reason: string;
}

export interface LabTest {
  /** The stage is judged by the seeds from 1 to this one. */
  seeds(): number;
  play(seed: number): LabFailure | undefined;
  /** Returns false if the seed's run violates no check. */
  begin_shrinking(seed: number): boolean;
  /** Tries one smaller scenario. After the last, it returns the smallest that fails. */
  shrink(): string | undefined;
  free(): void;
}

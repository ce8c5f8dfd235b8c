// The engine's interface for answers about a design. `wasm/src/answers.rs` documents the methods.

import type { Drawing, Report } from "../generated/full_engine.js";

export type {
  Drawing,
  Remedy,
  Report,
  Row as ReportRow,
  Table as ReportTable,
} from "../generated/full_engine.js";

export const QUESTIONS = ["why", "failures", "capacity", "compare"] as const;
export type Question = (typeof QUESTIONS)[number];

export type RunScenario = readonly [name: string, scenario: string, watchFromUs: number];

export interface Inquiry {
  wanted(): number[];
  job(run: number): string;
  scenario(run: number): RunScenario;
  record(run: number, observation: string): void;
  progress(urgentShare: number): [stage: string, shareDone: number, runs: number];
  report(): Report;
  histories(width: number): Drawing[];
}

export interface Trial {
  play(steps: number): number | undefined;
  observe(): string;
  free(): void;
}

export type InquiryClass = new (
  question: Question | "remedies",
  designs: string[],
  names: string[],
  /** The instant on screen, which a design without an end is played up to at least. */
  shownUs: number,
) => Inquiry;
export type TrialClass = new (job: string) => Trial;

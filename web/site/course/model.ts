// The course as the build compiles it from docs/course. Lists of strings that hold prose are HTML,
// one string for each paragraph or list; all other strings are plain text.

import type { Task } from "../../player/panels/tasks.js";

export interface Course {
  readonly chapters: readonly Chapter[];
  /** In alphabetical order. */
  readonly terms: readonly Term[];
}

export interface Chapter {
  readonly number: number;
  readonly title: string;
  readonly introduction: string;
  readonly lessons: readonly Lesson[];
}

export interface Lesson {
  /** Its address is `#course/NAME`. */
  readonly name: string;
  readonly title: string;
  readonly isChallenge: boolean;
  /** An estimate from the number of words and tasks. */
  readonly minutes: number;
  /** The opening, which poses the problem. */
  readonly body: readonly string[];
  readonly prediction?: Prediction;
  readonly steps: readonly Step[];
  readonly sources: readonly string[];
  /** The names of the terms that it sets in bold. */
  readonly terms: readonly string[];
}

export interface Prediction {
  /** The index of the step that asks it, between its passages and its tasks. */
  readonly step: number;
  readonly question: readonly string[];
  /** Plain text. */
  readonly options: readonly string[];
  /** For each option, the words that it had in earlier releases. */
  readonly was: readonly (readonly string[])[];
  /** The index of the right option. */
  readonly answer: number;
  readonly explanation: readonly string[];
}

/** A paragraph or list that describes one moment of its step's unedited run. */
export interface Passage {
  readonly html: string;
  readonly timeUs: number;
}

export interface Step {
  readonly title: string;
  readonly passages: readonly Passage[];
  /** The scenario, without its tasks' notes. `exerciseSource` puts back those that the engine needs. */
  readonly text: string;
  /** The names of the gallery's scenarios that it includes. */
  readonly scenarios: readonly string[];
  readonly tasks: readonly Task[];
  /** The text below the tasks. */
  readonly closing: readonly string[];
}

/** A step's passages and closing text. */
export function proseOf({ passages, closing }: Step): string[] {
  return [...passages.map(({ html }) => html), ...closing];
}

export interface Term {
  /** Its address is `#glossary/NAME`. */
  readonly name: string;
  readonly title: string;
  readonly synonyms: readonly string[];
  readonly definition: readonly string[];
  /** The names of scenarios that show it. */
  readonly scenarios: readonly string[];
}

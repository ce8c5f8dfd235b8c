// What the page around a player may add to it: a first tab in the panel, an outline, and links to
// what comes before and after. The site's lessons and playlists are guides.

import type { TemplateResult } from "lit";
import type { Task } from "./panels/tasks.js";

export interface Link {
  readonly title: string;
  readonly href: string;
  /** Replaces "Next: TITLE" on a button. */
  readonly label?: string;
}

/** A scenario's tasks, and where it is recorded which of them the reader has done. */
export interface Exercise {
  /** The scenario that solutions start from. */
  readonly text: string;
  readonly tasks: readonly Task[];
  isDone(goal: string): boolean;
  markDone(goal: string): void;
}

/** The scenario's goals, for a guide to place. */
export interface GoalTemplates {
  /** The goals with a heading, or nothing if there are none. */
  section(): unknown;
  list(): TemplateResult;
}

/** The task that a run answers: a step of the course, as `LESSON/NUMBER`, or a scenario with goals. */
export type Origin = { readonly step: string } | { readonly text: string };

export interface Guide {
  /** The name of its tab. */
  readonly label: string;
  /** The line that stands in for the panel on a narrow screen, unless a goal is open. */
  readonly summary: string;
  /** The run makes little sense without it, so the panel opens where it fits beside the picture. */
  readonly opensPanel?: boolean;
  /** The label of a button beside the caption that leads to it while the panel is closed. */
  readonly invitation?: string;
  readonly next: Link | undefined;
  /** The content links to what is next, so the pane needs no button for it. */
  readonly hasOwnNext?: boolean;
  readonly previous?: Link | undefined;
  /** The place in a sequence, such as "2 of 5". Projector mode steps through sequences. */
  readonly place?: string;
  /** Replaces the hints and solutions in the scenario's comments. */
  readonly exercise?: Exercise;
  /** What a link to the run is an answer to. */
  readonly origin?: Origin;
  content(goals: GoalTemplates): TemplateResult;
  outline?(): unknown;
}

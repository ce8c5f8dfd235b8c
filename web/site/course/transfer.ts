// Collects this browser's work for a file, and merges a file into it. Merging keeps all that either
// has, gives the same in either order, and changes nothing when it is repeated.

import { savedDesigns } from "../../player/features/design/saved-designs.js";
import { mergeGoals, reachedGoals } from "../../player/features/tasks/own-exercise.js";
import {
  addVersions,
  OWN_CODE,
  SCENARIO,
  slotsOf,
  STEP_CODE,
  versionsOf,
} from "../../shared/versions.js";
import { scenarioSlot } from "../../player/scenario/slot.js";
import { claimsIn } from "./claims.js";
import type { Lesson } from "./model.js";
import { mergePlaces, places } from "./places.js";
import type { ProgressFile } from "./progress-file.js";
import { progress } from "./progress.js";
import { VERSION } from "./proof.js";
import { achievedIn, mergeInto } from "./record-transfer.js";
import { mergeReviews, reviews } from "./review.js";

export interface Merged {
  /** How many of each the browser did not have. */
  readonly tasks: number;
  readonly programs: number;
  readonly scenarios: number;
  readonly designs: number;
  /** For how many texts the file has a later version than the browser had. */
  readonly updated: number;
  /** How many of the file's tasks are not in this course. */
  readonly unknown: number;
}

/** A teacher gets only the course's work, and not the learner's own designs, scenarios and programs. */
export type Extent = "everything" | "course";

export function collect(lessons: readonly Lesson[], name: string, extent: Extent): ProgressFile {
  const isAll = extent === "everything";
  const slots = isAll ? slotsOf(STEP_CODE, OWN_CODE, SCENARIO) : slotsOf(STEP_CODE);
  return {
    version: VERSION,
    name,
    exported: new Date().toISOString(),
    ...achievedIn(progress, lessons),
    reviews: reviews(),
    places: places(),
    versions: new Map(slots.map((slot) => [slot, versionsOf(slot)])),
    designs: new Map(isAll ? savedDesigns.exported() : []),
    goals: new Map(isAll ? reachedGoals() : []),
  };
}

const latestOf = (slot: string): string | undefined => versionsOf(slot)[0]?.text;

export function merge(file: ProgressFile, lessons: readonly Lesson[]): Merged {
  const { claims, unknown } = claimsIn(file, lessons);
  const tasks = claims.filter((it) => !progress.hasCredit(it.lesson, it.step, it.task.goal)).length;
  const designs = [...file.designs.keys()].filter((id) => !savedDesigns.get(id)).length;
  const slots = [...file.versions.keys()];
  const before = new Map(slots.map((slot) => [slot, latestOf(slot)]));
  mergeInto(progress, file, lessons);
  mergeReviews(file.reviews);
  mergePlaces(file.places);
  mergeGoals(file.goals);
  for (const [slot, versions] of file.versions) addVersions(slot, versions);
  for (const [id, design] of file.designs) savedDesigns.merge(id, design);
  const changed = slots.filter((slot) => latestOf(slot) !== before.get(slot));
  const added = changed.filter((slot) => before.get(slot) === undefined);
  const ofDesigns = new Set([...file.designs.values()].map(({ text }) => scenarioSlot(text)));
  return {
    tasks,
    programs: added.filter((slot) => !slot.startsWith(SCENARIO)).length,
    scenarios: added.filter((slot) => slot.startsWith(SCENARIO) && !ofDesigns.has(slot)).length,
    designs,
    updated: changed.length - added.length,
    unknown,
  };
}

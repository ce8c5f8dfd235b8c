// Where a reader goes on with the course: where they were, or at the next lesson if they had finished.

import { pageAddress } from "../common/routes.js";
import { Itinerary } from "./itinerary.js";
import { stepKeys } from "./keys.js";
import type { Course, Lesson, Step } from "./model.js";
import { places } from "./places.js";
import { progress } from "./progress.js";

export interface Resumption {
  readonly lesson: Lesson;
  readonly href: string;
}

const isBegun = (it: Lesson): boolean =>
  progress.answerTo(it) >= 0 || it.steps.some((step) => progress.hasReached(it, step));

export const hasBegun = (itinerary: Itinerary): boolean =>
  places().has(itinerary.name) || itinerary.lessons.some(isBegun);

function placeIn(
  itinerary: Itinerary,
): { lesson: Lesson; step: Step; isAtEnd: boolean } | undefined {
  const place = places().get(itinerary.name);
  if (place === undefined) return undefined;
  for (const lesson of itinerary.lessons) {
    const step = lesson.steps.find((it) => stepKeys(lesson, it).includes(place.step));
    if (step) return { lesson, step, isAtEnd: place.isAtEnd };
  }
  return undefined;
}

/** Undefined once the reader has finished every lesson. */
export function resumptionIn(itinerary: Itinerary): Resumption | undefined {
  const { lessons, route } = itinerary;
  const place = placeIn(itinerary);
  if (place && !(place.isAtEnd && progress.isDoneIn(itinerary, place.lesson)))
    return { lesson: place.lesson, href: itinerary.addressOf(place.lesson, place.step) };
  // A route that the reader has not been on goes in its own order, whatever they did elsewhere.
  const latest = place?.lesson.name ?? (route ? "" : progress.latestLesson);
  const from = lessons.findIndex(({ name }) => name === latest);
  const lesson = [...lessons.slice(Math.max(0, from)), ...lessons].find(
    (it) => !progress.isDoneIn(itinerary, it),
  );
  if (lesson === undefined) return undefined;
  const open = itinerary.stepsOf(lesson).find((it) => !progress.isStepDone(lesson, it));
  return { lesson, href: itinerary.addressOf(lesson, isBegun(lesson) ? open : undefined) };
}

/** The route or assignment that the reader was last on, or the whole course. Without a place, it is the
 * route for newcomers, unless they have finished that or last worked elsewhere. */
export function latestItinerary(course: Course): Itinerary {
  const [lead, whole] = [new Itinerary(course, course.routes[0]), new Itinerary(course)];
  for (const name of places().keys()) {
    const itinerary = name === "" ? whole : Itinerary.called(course, name);
    if (itinerary && placeIn(itinerary)) return itinerary;
  }
  const latest = whole.lessons.find(({ name }) => name === progress.latestLesson);
  const isOnLead = latest === undefined || lead.lessons.includes(latest);
  return isOnLead && resumptionIn(lead) ? lead : whole;
}

/** Where the home page leads. A finished route ends in its recap, which says where to go next. */
export function startAddress(course: Course): string {
  const itinerary = latestItinerary(course);
  const end = itinerary.route ? pageAddress("recap", itinerary.name) : itinerary.href;
  return resumptionIn(itinerary)?.href ?? end;
}

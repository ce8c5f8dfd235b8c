// The order in which a reader goes through lessons: that of a route, of an assignment, or of the chapters.

import * as texts from "../../texts/pages.js";
import { lessonAddress, pageAddress } from "../common/routes.js";
import { lessonsOf } from "./library.js";
import type { Course, CourseRoute, Lesson, Step } from "./model.js";

export const LONGEST_TITLE = 80;

/** An assignment is stored nowhere: its name holds its title and its lessons. */
export function assignmentName(title: string, lessons: readonly string[]): string {
  return `${title.trim().replaceAll(/\p{Surrogate}/gu, "")}:${lessons.join(",")}`;
}

function assignmentCalled(name: string): CourseRoute | undefined {
  const colon = name.lastIndexOf(":");
  if (colon < 0) return undefined;
  const lessons = new Set(name.slice(colon + 1).split(","));
  return {
    name,
    title: name.slice(0, Math.min(colon, LONGEST_TITLE)) || texts.untitledAssignment,
    summary: texts.assignmentSummary,
    keywords: [],
    stages: [...lessons].filter(Boolean).map((lesson) => ({ lesson, label: "", terms: [] })),
  };
}

export class Itinerary {
  readonly course: Course;
  /** Undefined for the whole course. */
  readonly route: CourseRoute | undefined;
  readonly isAssignment: boolean;
  readonly lessons: readonly Lesson[];
  /** The names in an assignment that are no lessons of this course. */
  readonly missing: readonly string[];

  constructor(course: Course, route?: CourseRoute) {
    const all = lessonsOf(course);
    const names = route?.stages.map(({ lesson }) => lesson);
    this.course = course;
    this.route = route;
    this.isAssignment = route !== undefined && !course.routes.includes(route);
    this.lessons = names?.flatMap((name) => all.find((it) => it.name === name) ?? []) ?? all;
    this.missing = names?.filter((name) => all.every((it) => it.name !== name)) ?? [];
  }

  /** The route or assignment with this name, if there is one. */
  static called(course: Course, name: string): Itinerary | undefined {
    const route = course.routes.find((it) => it.name === name) ?? assignmentCalled(name);
    return route && new Itinerary(course, route);
  }

  /** Empty for the whole course. */
  get name(): string {
    return this.route?.name ?? "";
  }

  get title(): string {
    return this.route?.title ?? texts.courseHeading;
  }

  /** The address of the page that lists its lessons. */
  get href(): string {
    return this.route ? pageAddress("route", this.route.name) : pageAddress("course");
  }

  get minutes(): number {
    return this.lessons.reduce((sum, lesson) => sum + this.minutesOf(lesson), 0);
  }

  minutesOf(lesson: Lesson): number {
    return Math.ceil((lesson.minutes * this.stepsOf(lesson).length) / lesson.steps.length);
  }

  /** The steps of a lesson that it does not skip. */
  stepsOf(lesson: Lesson): readonly Step[] {
    const skipped = this.#stageOf(lesson)?.skipped;
    return skipped ? lesson.steps.filter(({ title }) => !skipped.includes(title)) : lesson.steps;
  }

  /** Each set of steps with which a lesson is finished. In the whole course, any route's will do. */
  waysThrough(lesson: Lesson): (readonly Step[])[] {
    const stages = (this.route ? [this.route] : this.course.routes)
      .flatMap((it) => it.stages)
      .filter((it) => it.lesson === lesson.name);
    const ways = stages.map(({ skipped }) =>
      lesson.steps.filter((it) => !skipped?.includes(it.title)),
    );
    return [lesson.steps, ...ways];
  }

  addressOf(lesson: Lesson, step = this.stepsOf(lesson)[0]): string {
    return lessonAddress(lesson.name, step ? lesson.steps.indexOf(step) : 0, this.route?.name);
  }

  labelOf(lesson: Lesson): string {
    return this.#stageOf(lesson)?.label || lesson.title;
  }

  /** The names of the terms to explain before a lesson. */
  termsBefore(lesson: Lesson): readonly string[] {
    return this.#stageOf(lesson)?.terms ?? [];
  }

  #stageOf({ name }: Lesson) {
    return this.route?.stages.find(({ lesson }) => lesson === name);
  }
}

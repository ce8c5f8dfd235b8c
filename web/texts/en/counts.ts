// Formats numbers and plurals in English.

import * as numbers from "../numbers.js";

export const amount = (count: number): string => numbers.amount("en", count);
export const counted = (count: number, one: string, other: string): string =>
  numbers.counted("en", count, { one, other });

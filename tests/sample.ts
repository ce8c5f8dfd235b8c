// Keeps the time of a push's tests independent of how many scenarios, protocols and lessons there are.

/** Whether this is `npm run test:all`. */
export const isLong = process.env["HAPPENS_BEFORE_ALL"] !== undefined;

/** Returns `count` evenly spread items, or all of them in `npm run test:all`. */
export function sample<T>(all: readonly T[], count = 12): T[] {
  if (isLong) return [...all];
  const places = Array.from({ length: count }, (_, step) =>
    Math.floor((step * all.length) / count),
  );
  return all.filter((_, place) => places.includes(place));
}

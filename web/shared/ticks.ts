// Where the ticks of a time axis stand, and what they say.

/** A round step of time so that ticks of an axis stand at least so many px apart. */
export function tickStep(usPerPx: number, px: number): number {
  const least = usPerPx * px;
  for (let decade = 1; ; decade *= 10) {
    for (const factor of [1, 2, 5]) if (factor * decade >= least) return factor * decade;
  }
}

/** "0.65": a tick's seconds in as many digits as its step has, so that no two are the same. */
export function tickText(timeUs: number, stepUs: number): string {
  const digits = Math.max(0, 6 - Math.floor(Math.log10(stepUs)));
  return (timeUs / 1_000_000).toFixed(digits);
}

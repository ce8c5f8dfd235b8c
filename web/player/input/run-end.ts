// Changes when a scenario ends.

const END = /^([ \t]*end[ \t]+)[^#/\r\n]*?(?=[ \t]*(?:[#/\r\n]|$))/m;

/** The scenario with its `end` at the first whole millisecond from this time on. */
export function withEnd(scenario: string, timeUs: number): string {
  return scenario.replace(END, (_line, start: string) => `${start}${Math.ceil(timeUs / 1000)}ms`);
}

/** Removes the scenario's `end` line, so that the run can continue. */
export function withoutEnd(scenario: string): string {
  return scenario.replace(/^\s*end\s.*\n?/m, "");
}

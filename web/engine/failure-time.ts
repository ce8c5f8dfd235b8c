// Reads from a recording's last line when its run failed, so that it can open there.

/** The last line is found if it is no longer than this. */
const LAST_LINE_BYTES = 4_000_000;

interface LastLine {
  readonly violations?: readonly { readonly check: string; readonly t: number }[];
  readonly verdicts?: readonly { readonly plain: string; readonly expected: boolean }[];
}

/** The time of the first violation, unless the scenario expects it and so has a story to tell. */
export async function failureTimeUs(file: File): Promise<number | undefined> {
  const tail = (await file.slice(-LAST_LINE_BYTES).text()).trimEnd();
  try {
    const { violations, verdicts }: LastLine = JSON.parse(tail.slice(tail.lastIndexOf("\n") + 1));
    // The shrunk run of a Maelstrom test expects its violation.
    const isOfTest = /(?:^|\/)(?:recording|shrunk)\.jsonl$/.test(file.name);
    const isExpected = (check: string): boolean =>
      verdicts?.some(({ plain, expected }) => plain === check && expected) ?? false;
    const timeUs: unknown = violations?.find(({ check }) => isOfTest || !isExpected(check))?.t;
    return typeof timeUs === "number" ? timeUs : undefined;
  } catch {
    // The player says what is wrong with the file.
    return undefined;
  }
}

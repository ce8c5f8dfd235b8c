// Reads the time of a failure from a recording's last line, so that the recording can open there.

/** Only this much of the file's tail is searched for the last line. */
const LAST_LINE_BYTES = 4_000_000;

interface LastLine {
  readonly violations?: readonly { readonly check: string; readonly t: number }[];
  readonly verdicts?: readonly { readonly plain: string; readonly expected: boolean }[];
}

/** The time of the first unexpected violation. A scenario that expects one plays from the start. */
export async function failureTimeUs(file: File): Promise<number | undefined> {
  const tail = (await file.slice(-LAST_LINE_BYTES).text()).trimEnd();
  try {
    const { violations, verdicts }: LastLine = JSON.parse(tail.slice(tail.lastIndexOf("\n") + 1));
    // A shrunk Maelstrom test expects its own violation, but should still open there.
    const isOfTest = /(?:^|\/)(?:recording|shrunk)\.jsonl$/.test(file.name);
    const isExpected = (check: string): boolean =>
      verdicts?.some(({ plain, expected }) => plain === check && expected) ?? false;
    const timeUs: unknown = violations?.find(({ check }) => isOfTest || !isExpected(check))?.t;
    return typeof timeUs === "number" ? timeUs : undefined;
  } catch {
    // The player reports the malformed file when it opens it.
    return undefined;
  }
}

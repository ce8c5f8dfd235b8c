/** The title in a scenario's text, for when no engine has read it. */
export const titleIn = (scenario: string): string | undefined =>
  /^\s*scenario\s+"([^"]*)"/m.exec(scenario)?.[1];

// Knows whether a reload would lose anything. Each part that holds work only in memory says so here.

const holders = new Map<string, () => boolean>();

/** `what` names the work, to complete the sentence "Reloading would discard …". */
export function holdsWork(what: string, isUnsaved: () => boolean): void {
  holders.set(what, isUnsaved);
}

export const unsavedWork = (): string[] =>
  [...holders].filter(([, isUnsaved]) => isUnsaved()).map(([what]) => what);

// Formats numbers and chooses plural forms by the rules of a language.

/** A noun in each plural form that a language distinguishes. */
export type Forms = Partial<Record<Intl.LDMLPluralRule, string>> & { readonly other: string };

/** "1,506" */
export function amount(language: string, count: number): string {
  return count.toLocaleString(language);
}

/** "1 event", "1,506 events" */
export function counted(language: string, count: number, forms: Forms): string {
  const form = new Intl.PluralRules(language).select(count);
  return `${amount(language, count)} ${forms[form] ?? forms.other}`;
}

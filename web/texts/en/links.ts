// The messages about share links that cannot be opened.

export const linkFromNewerVersion = "This link was made by a newer version of the site.";
export const linkDamaged = "This link is damaged: part of it is missing or has been changed.";
export const linkScenarioTooLong = "The scenario in this link is too long.";

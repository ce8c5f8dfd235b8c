// The texts of the npm package: the errors of `Run` and of the Markdown plug-ins.

export const isNotAString = (what: string, type: string) =>
  `${what} must be a string, but its type is ${type}.`;
export const blockNotPlayed = (reason: string) =>
  `A happens-before block could not be played. ${reason}`;
export const blockOptionsWrong = (options: string, reason: string) =>
  `The options “${options}” on its first line are not valid: ${reason}`;
export const blockLanguageMisspelt = (language: string) =>
  `Unknown language “${language}”. Did you mean happens-before?`;
export const pluginsNeedNode = "The plug-ins work only under Node, while a site is being built.";
export const runWasFreed = "This run cannot be used any more, because free() was called on it.";

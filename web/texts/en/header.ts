// The texts of the playground's header and its buttons.

export const productName = "Happens-Before";
export const newScenario = "New scenario";
export const settings = "Settings";
export const clickToEdit = "Click any line to edit it";
export const completionHint = "Ctrl + Space completes a word";
export const viewNamed = (name: string) => `View: ${name}`;
export const eventLog = "Event log";
export const anotherSeed = "Try another seed";
export const sameFaultsOtherProtocol = "Compare";
export const allCommands = "All commands";
export const titleButton = (title: string) => `${title}: open another scenario`;
export const untitledRun = "Untitled scenario";
export const shareThisRun = "Share this run";
export const sendTheFile = "To share a recording, send its file.";
export const share = "Share";
export const keysAndHelp = "Help and shortcuts";
export const more = "More";
export const networkMenu = "Network faults…";
export const clientsMenu = "Send an operation or a command…";
export const shareAndExportMenu = "Share and export…";
export const openARecordingMenu = "Open a recording…";
export const checkAHistoryMenu = "Check a history…";
export const projectorMenu = "Projector mode";
export const themeMenu = "Change the theme";
export const themeOfTheSystem = "The theme now follows your system.";
export const themeIs = (theme: string) => `The theme is now ${theme}.`;
export const stage = "Stage";
export const spaceTime = "Space-time";
export const spaceTimeNotFetched =
  "Could not load the space-time view. Check your connection and try again.";
export const viewHeading = "View";
export const siteHeading = "Site";
export const toolsHeading = "Tools";
export const checksVerdict = (verdict: string) => `Checks: ${verdict}`;
export const figure = "Figure";
export const figureNamed = (name: string) => `Figure: ${name}`;
export const figureIsShown = "shown";

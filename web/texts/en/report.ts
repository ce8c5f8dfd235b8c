// The texts of the bug report that can be copied after the engine has stopped.

export const reportHead = "The Happens-Before engine stopped.";
export const reportError = (message: string) => `Error: ${message}`;
export const reportAt = (time: number) => `Time: ${time} µs`;
export const reportBrowser = (browser: string) => `Browser: ${browser}`;
export const reportScenario = "Scenario:";
export const reportCopied = "The report was copied to the clipboard.";
export const notCopied = "The browser did not allow copying to the clipboard.";

// Finds the system's Firefox and WebKit, for the tests that drive them.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** The first program on the PATH with one of these names. @param {...string} names */
function onPath(...names) {
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  return folders.flatMap((folder) => names.map((name) => join(folder, name))).find(existsSync);
}

export const findFirefox = () => process.env["FIREFOX"] || onPath("firefox-esr", "firefox");

/** WebKitGTK's driver. Its browser has no headless mode, so it counts only together with Xvfb. */
export const findWebKit = () => onPath("Xvfb") && onPath("WebKitWebDriver");

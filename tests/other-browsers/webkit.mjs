// Drives the system's WebKitGTK, which has Safari's engine, by WebDriver on a virtual display.
//
// In WebKitGTK 2.50 on x86-64, the engine can stop with "Out of bounds memory access" while it lays out
// a figure. This is rare, its cause is not known, and the page recovers from it. The tests leave
// WebKit's compilers on, because users run with them.
import { spawn } from "node:child_process";
import { text } from "node:stream/consumers";
import { Builder } from "selenium-webdriver";
import { waitForServer } from "selenium-webdriver/http/util.js";
import { findFreePort } from "selenium-webdriver/net/portprober.js";
import { findWebKit } from "../../scripts/lib/other-browsers.mjs";

/** Starts a display, which ends with this process, and returns its name. */
async function startDisplay() {
  const options = "-displayfd 1 -screen 0 1280x840x24 -nolisten tcp".split(" ");
  const display = spawn("Xvfb", options, { stdio: ["ignore", "pipe", "inherit"] });
  process.on("exit", () => display.kill());
  const number = (await text(display.stdout)).trim();
  if (number === "") throw new Error("Xvfb did not start.");
  return `:${number}`;
}

/** Starts the driver, which ends with this process, and returns its address. */
async function startDriver() {
  const program = findWebKit();
  if (!program) throw new Error("WebKit is missing. Run: npm run test:all -- webkit");
  const env = { ...process.env, DISPLAY: await startDisplay(), GDK_BACKEND: "x11" };
  const port = await findFreePort();
  const driver = spawn(program, [`--port=${port}`], { env, stdio: "inherit" });
  process.on("exit", () => driver.kill());
  const address = `http://127.0.0.1:${port}`;
  await waitForServer(address, 60_000);
  return address;
}

/** @returns {Promise<import("./open.mjs").Browser>} */
export async function startWebKit() {
  const driver = await new Builder()
    .disableEnvironmentOverrides()
    .usingServer(await startDriver())
    .withCapabilities({ browserName: "MiniBrowser", timeouts: { script: 180_000 } })
    .build();
  await driver.manage().window().setRect({ width: 1280, height: 840 });
  return {
    version: `WebKitGTK ${(await driver.getCapabilities()).getBrowserVersion()}`,
    goto: (url) => driver.get(url),
    reload: () => driver.navigate().refresh(),
    evaluate: (expression) => driver.executeScript(`return (${expression});`),
    click: (x, y) => driver.actions().move({ x, y, duration: 0 }).click().perform(),
    type: (keys) => driver.actions().sendKeys(keys).perform(),
    // The driver dismisses the chooser, and gives the file to the input that opened it.
    async chooseFile(press, path) {
      await press();
      await driver.findElement({ css: "input[type=file]" }).sendKeys(path);
    },
    screenshot: async () => Buffer.from(await driver.takeScreenshot(), "base64"),
    close: () => driver.quit(),
  };
}

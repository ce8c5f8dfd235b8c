// The core paths of the page in Firefox, with mouse and keys, by what a person reads there: play, break
// something, take it back, look at the other view, come back later. `npm run test:all` runs it; by hand
// `node tests/firefox/paths.mjs` after `npm run build`.
import { inFirefox, PLAYER, SITE } from "./open.mjs";

process.exitCode = await inFirefox(async (page) => {
  let wrong = 0;
  /** Waits for what an expression of the page's says. @param {string} what @param {string} holds */
  const expect = async (what, holds) => {
    const wait = () => page.waitForFunction(holds, { polling: 100, timeout: 15_000 });
    // A page that loads anew ends what waits in the old one.
    const right = await wait()
      .catch(wait)
      .then(() => true)
      .catch(() => false);
    wrong += right ? 0 : 1;
    console.log(`${right ? "ok   " : "WRONG"} ${what}`);
  };
  /** Presses the button that says so. @param {string} name */
  const press = async (name) => {
    const place = await page.evaluate(
      `(() => {
        const buttons = [...${PLAYER}.shadowRoot.querySelectorAll("button")];
        const said = (button) => (button.ariaLabel ?? button.innerText).split("\\n")[0].trim();
        const button = buttons.find(
          (one) => said(one) === ${JSON.stringify(name)} && one.checkVisibility(),
        );
        if (!button) return buttons.map(said).join(", ");
        const { x, y, width, height } = button.getBoundingClientRect();
        return [x + width / 2, y + height / 2];
      })()`,
    );
    if (!Array.isArray(place)) throw new Error(`There is no button "${name}": ${String(place)}`);
    await page.mouse.click(Number(place[0]), Number(place[1]));
  };
  await page.setViewport({ width: 1280, height: 800 });
  await page.goto(SITE);
  await expect("a run plays at once", `${PLAYER}?.time > 300_000`);
  await press("Pause");
  await expect("it stands", `!${PLAYER}.clock.playing`);
  await press("Crash the leader");
  await expect("a press writes a line", `/^at \\S+ crash leader$/m.test(${PLAYER}.scenario)`);
  const lines = `${PLAYER}.scenario.match(/crash leader/g).length`;
  const written = Number(await page.evaluate(lines));
  await press("Scenario");
  await press("Undo");
  await expect("undo takes it out", `${lines} === ${written - 1}`);
  await press("More");
  await press("View: Space-time");
  const diagram = `${PLAYER}.shadowRoot.querySelector(".spacetime-field canvas")`;
  await expect("the other view comes", `${diagram} !== null`);
  await page.keyboard.press("v");
  await expect("a key leads back", `${diagram} === null`);
  await press("Play");
  await expect("it plays on", `${PLAYER}.clock.playing`);
  await press("Pause");
  await press("Crash the leader");
  await expect("it is broken again", `${lines} === ${written}`);
  const text = JSON.stringify(await page.evaluate(`${PLAYER}.scenario`));
  await expect("the browser keeps it", `history.state?.text === ${PLAYER}.scenario`);
  await page.reload();
  await expect("the own text is there after a reload", `${PLAYER}?.scenario === ${text}`);
  return wrong;
});

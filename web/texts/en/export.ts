// The texts of the dialog that shares and exports a run.

export const pictureNotRead = "Could not read the image.";
export const giveTwoTimes = "Enter a start time and a later end time, in seconds.";
export const animationTooLong = (seconds: number, until: string) =>
  `An animation can last up to ${seconds} s. At this speed, it must end by ${until} s.`;
export const animationFrom = "From (s)";
export const animationTo = "To (s)";
export const saveAsGif = "Save as GIF";
export const animationLength = (seconds: string, frames: number, span: string) =>
  `The animation lasts ${seconds} s and has ${frames} frames. Each second shows ${span} of simulated time.`;
export const frameOf = (frame: number, frames: number) => `Frame ${frame} of ${frames}`;
export const creatingAnimation = "Creating the animation";
export const noCanvas = "This browser does not allow drawing on a canvas.";
export const fileNotFetched = (address: string, status: number) =>
  `Could not load ${address} (${status}).`;
export const noPicture = "The engine did not produce a picture.";
export const noPng = "This browser could not create the PNG.";
export const notCopiedSelectIt =
  "The browser did not allow copying. Select the text and copy it yourself.";
export const linkHeading = "Link";
export const linkTooLong = "This scenario is too long for a link. Save it as a file instead.";
export const aLink = "Link";
export const linkExplained =
  "The link opens this exact run, paused at this moment. Nothing is uploaded, because the link itself contains the scenario.";
export const linkIsLong = (characters: number) =>
  `It has ${characters.toLocaleString("en")} characters, which is too long for some chat tools. If it is cut off, send the file instead.`;
export const draftIsLeftOut = "Your last edit is not included";
export const whyDraftIsLeftOut =
  "What you typed has an error, so everything below is made from the last version without errors.";
export const saveDraft = "Save what I typed as a file";
export const saveLastGoodScenario = "Save the last version without errors";
export const linkIsAnswer =
  "Whoever opens it sees what you changed in this step, and which of its tasks that solves.";
export const shareAsAnswer =
  "Share it as an answer, which shows what I changed in the task. Clear this to share a new task.";
export const linkOfThisRun = "Link to this run";
export const copyTheLink = "Copy the link";
export const linkCopied = "The link was copied to the clipboard.";
export const scenarioHeading = "Scenario";
export const saveScenario = "Save the scenario as a file";
export const pictureAndAnimation = "Picture and animation";
export const pictureOfThisMoment = (time: string) => `Picture at ${time}`;
export const saveAsSvg = "Save as SVG";
export const saveAsPng = "Save as PNG";
export const animationHeading = "Animation";
export const oneFile = "Offline page";
export const oneFileThatPlays = "Offline page";
export const oneFileExplained =
  "One HTML file of a few megabytes contains the player and this run. It needs no network or server.";
export const saveAsHtml = "Save as HTML";
export const embedHeading = "Embed in your page";
export const embedCodeIsLocal =
  "This code loads the player from your own machine. Before you publish your page, copy dist/player/ of the npm package into your site, and change the script's address.";
export const embedCode = "Embed code";
export const copyEmbedCode = "Copy the embed code";
export const embedCodeCopied = "The embed code was copied to the clipboard.";
export const showHowItLooks = "Show a preview";
export const hideIt = "Hide the preview";
export const embedPreview = "Preview of the embedded run";
export const inARustTest = "Rust test";
export const rustTestExplained =
  "The test replays this exact run, and fails if a check or an expectation fails.";
export const aTestInRust = "Code of the Rust test";
export const copyTheTest = "Copy the test";
export const testCopied = "The test was copied to the clipboard.";
export const forOtherTools = "For other tools";
export const otherToolsExplained = "Export the run up to this moment in another tool's format.";
export const nothingWasSaved = "You stopped the export, so nothing was saved.";
export const couldNotBeMade = "Could not create the file.";

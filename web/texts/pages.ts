// The texts of the site's pages and of the course's panels, which load on demand.

import { counted } from "./numbers.js";

const count = (number: number, one: string, other: string): string =>
  counted("en", number, { one, other });

// The course

export const courseHeading = "Course";
export const courseIntroduction =
  "Each lesson explains one idea, asks you for a prediction, and then hands you a running system to break. Each chapter ends with a challenge. You need no background beyond programming.";
export const lessonsDone = (done: number, all: number) => `${done} of ${all} done`;
export const courseProgress = "Progress in the course";
export const courseOutline = "Course outline";
export const startWith = (title: string) => `Start: ${title}`;
export const continueWith = (title: string) => `Continue: ${title}`;
export const courseComplete = "You have completed the whole course.";
export const progressIsLocal = "Progress stays in this browser.";
export const resetProgress = "Reset progress";
export const resetQuestion = "Forget all your answers and completed tasks?";
export const confirmReset = "Yes, reset";
export const cancelReset = "Cancel";
export const minutesShort = (minutes: number) => `${minutes} min`;
export const isDone = "done";

export const lessonTab = "Lesson";
export const challengeTab = "Challenge";
export const lessonPlace = (number: number, all: number) => `Lesson ${number} of ${all}`;
export const challengePlace = (chapter: number) => `Challenge of chapter ${chapter}`;
export const lessonLength = (minutes: number) => count(minutes, "minute", "minutes");
export const predict = "Predict";
export const predictionRight = "That's right.";
export const predictionWrong = "Not quite.";
export const rightAnswer = "the right answer";
export const yourAnswer = "your answer";
export const tryIt = "Try it";
export const nextStep = (title: string) => `Next step: ${title}`;
export const playThisStep = "Play this step";
export const startOver = "Start over";
export const restoreMyCode = "Restore my code";
export const lessonComplete = "Lesson complete";
export const challengeComplete = "Challenge complete";
export const completeNote = (done: number, all: number) =>
  `You have finished ${done} of the course's ${all} lessons and challenges.`;
export const sources = "Sources";
export const courseOverview = "Course overview";
export const openInGlossary = "Open in the glossary";
export const closeDefinition = "Close the definition";

// The gallery and search

export const galleryHeading = "All scenarios";
export const searchLabel = "Search";
export const searchPlaceholder = "Try “split brain” or “vector clock”";
export const scenarioCount = (all: number) => count(all, "scenario", "scenarios");
export const resultCount = (scenarios: number, lessons: number, terms: number) =>
  `Found ${scenarioCount(scenarios)}, ${count(lessons, "lesson", "lessons")} and ${count(terms, "term", "terms")}`;
export const chapterList = "Chapters";
export const lessonsLabel = "Lessons";
export const termsLabel = "Terms";
export const scenariosLabel = "Scenarios";
export const variantCount = (variants: number) =>
  count(variants, "more scenario", "more scenarios");
export const nothingFound = (query: string) => `Nothing matches “${query}”. Try fewer words.`;
export const clearSearch = "Clear the search";

// The glossary

export const glossaryHeading = "Glossary";
export const termCount = (all: number) => count(all, "term", "terms");
export const findATerm = "Find a term";
export const initials = "Initial letters";
export const alsoCalled = (synonyms: string) => `Also: ${synonyms}`;
export const noSuchTerm = (name: string) => `The glossary has no entry called “${name}”.`;

// Playlists

export const playlistTab = "Playlist";
export const playlistHeading = "Make a playlist";
export const playlistIntroduction =
  "Choose scenarios, put them in order and share them as one link. The link contains the whole playlist, so nothing is uploaded.";
export const untitledPlaylist = "Playlist";
export const playlistTitle = "Title";
export const playlistTitleExample = "Week 3: consensus";
export const playlistIsEmpty = "The playlist is empty. Search for a scenario to add.";
export const findScenarios = "Find scenarios to add";
export const addEditedHelp =
  "To add a scenario with your own changes, open it, edit it, and choose “Add to my playlist” in its Overview tab.";
export const add = "Add";
export const addNamed = (title: string) => `Add ${title}`;
export const moveUp = (title: string) => `Move ${title} up`;
export const moveDown = (title: string) => `Move ${title} down`;
export const removeNamed = (title: string) => `Remove ${title}`;
export const editedScenario = "Edited scenario";
export const missingScenario = (name: string) => `This site has no scenario called “${name}”.`;
export const playlistLink = "Link to the playlist";
export const copyLink = "Copy the link";
export const linkWasCopied = "The link is on the clipboard.";
export const linkNotCopied = "The browser did not allow copying. Select the link and copy it.";
export const playlistTooLong =
  "This playlist is too long for a link. Remove an edited scenario, since those take the most room.";
export const playlistDamaged = "This playlist's link is incomplete or has been changed.";
export const startPlaylist = "Start the playlist";
export const playlistPlace = (number: number, all: number) => `${number} of ${all}`;
export const projectorMode = "Projector mode";
export const editACopy = "Edit a copy";
export const replaceDraftQuestion = "Replace the playlist that you are making with this one?";

// About

export const aboutHeading = "About Happens-Before";
export const aboutWhat =
  "Happens-Before is a course and a playground for distributed systems. The protocols are real implementations, written in Rust and compiled to WebAssembly. They run in a deterministic simulator, so the same scenario gives the same events on every machine.";
export const aboutPrivacy =
  "Everything runs in your browser. The site has no accounts and no tracking, and it works offline from your second visit.";
export const teachersHeading = "For teachers";
export const teachersPlaylists =
  "A playlist is an ordered list of scenarios in one link. It can include scenarios that you have edited.";
export const teachersProjector =
  "Press P in any scenario for projector mode. A presenter's remote steps through the captions, and then on to the playlist's next scenario.";
export const teachersLessons =
  "Every lesson has its own address, so you can assign it as homework. Progress stays in each student's browser, and you cannot see it.";
export const teachersHomework =
  "To collect solutions, ask students to press Share. Their link replays exactly what they did.";
export const teachersExercises =
  "To set your own exercise, add a goal line to a scenario, put your hints under it, and share it:";
export const exampleExercise =
  'goal "Make a stale leader serve a read" violated linearizable\n# hint: Cut the leader off together with its client.';
export const teachersProtocols =
  "Students who know Rust can also write their own protocol and test it in the same simulator. The tutorial is docs/tutorial.md in the source code.";
export const licenceHeading = "Licence";
export const licenceText =
  "The code, the lessons and the scenarios are by the Happens-Before authors. You may use them under the MIT licence or the Apache License 2.0, whichever you prefer.";
export const thirdPartyLicences = "Licences of the libraries and fonts on this site";
export const sourceHeading = "Source code";
export const sourceUnknown =
  "This copy was built without the address of its repository. Ask whoever hosts it for the source code.";
export const citeHeading = "How to cite";
export const citeHelp = "To cite one particular run, add its share link.";
export const citation = (version: string, address: string) =>
  `The Happens-Before authors. Happens-Before: a playground for distributed systems. Version ${version}. ${address}`;
export const bibtex = (version: string, address: string) => `@software{happens-before,
  author  = {{The Happens-Before authors}},
  title   = {Happens-Before: a playground for distributed systems},
  version = {${version}},
  url     = {${address}}
}`;

// The panel beside a test that `happens-before maelstrom serve` shows.
export const testTab = "Test";
export const testVerdicts = {
  holds: "The test passed",
  violated: "The test failed",
  unknown: "The result is unknown",
};
export const testOutcomes = { holds: "passed", violated: "failed", unknown: "unknown" };
export const testCheckDetail = (status: string, detail: string) => {
  if (status === "violated") return detail;
  return status === "holds" ? `It examined ${detail}.` : `The reason is that ${detail}.`;
};
export const testChecksNotJudged = (checks: readonly string[]) =>
  `Not judged: ${checks.join(", ").toLowerCase()}.`;
export const testWarning = (text: string) => `Warning: ${text}`;
export const goToFailure = "Go to the failure";
export const testLatency = "Latency";
export const testLatencyPlot = "A plot of each operation's latency over the time of the test";
export const testRate = "Rate";
export const testRatePlot = "A plot of the operations per second over the time of the test";
export const testFigures = "Figures";
export const allTests = "All tests, latest first";
export const olderTests = (tests: number) => count(tests, "older test", "older tests");
export const testFiles = "Files";
export const noSuchTest = (name: string) => `${name} is not part of a finished test.`;

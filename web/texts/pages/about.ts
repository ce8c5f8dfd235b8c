// The texts of the About page.

export const aboutHeading = "About Happens-Before";
export const aboutWhat =
  "Happens-Before is a course and a playground for distributed systems. The protocols are working models, written in Rust and compiled to WebAssembly. They run in a deterministic simulator, so the same scenario gives the same events on every machine.";
export const aboutPrivacy =
  "Everything runs in your browser. The site has no accounts and no tracking.";

const megabytes = (bytes: number) => `${(bytes / 1e6).toFixed(1)} MB`;
export const offlineHeading = "Offline use";
export const offlineExplained =
  "This browser keeps the parts of the site that you have used, so they open without a network. Before a flight or a lecture, you can save all lessons, scenarios and tools.";
export const offlineStarting = "Checking what is saved…";
export const offlineUnavailable =
  "The site cannot be saved here. That needs a connection to a published copy with an https address, and a browser that lets sites store data.";
export const visitedSaved = "So far, only a part of the site is saved.";
export const savingEverything = "Saving the whole site. You can go on using it meanwhile.";
export const everythingSaved = "The whole site is saved, and new versions will be saved too.";
export const savingStopped = {
  network: "The connection was lost. Saving will continue when it returns.",
  quota: "This browser has no storage left. Free some space on this device, and try again.",
  gone: "The server no longer has some of the files. Saving will continue with the site's next version.",
};
export const saveAll = (bytes: number) => `Save everything (${megabytes(bytes)} to download)`;
export const continueSaving = "Try again";
export const stopAndRemove = "Stop and remove the files";
export const removeSaved = "Remove the saved files";
export const savedSoFar = "Saved for offline use";
export const savedOf = (saved: number, total: number) =>
  `${megabytes(saved)} of ${megabytes(total)} saved`;

export const teachersHeading = "For teachers";
export const teachersPlaylists =
  "A playlist is an ordered list of scenarios in one link. It can include scenarios that you have edited.";
export const teachersProjector =
  "Press P in any scenario for projector mode. A presenter's remote steps through the captions, and then on to the playlist's next scenario.";
export const teachersLessons =
  "Every lesson has its own address, so you can assign it as homework. Progress stays in each student's browser until they export it as a file.";
export const teachersHomework =
  "The teachers' page replays every task in those files. For a single answer, ask students to press Share: their link shows what they changed.";
export const teachersExercises =
  "To set your own exercise, add a goal line to a scenario, put your hints under it, and share it:";
export const exampleExercise =
  'goal "Make a stale leader serve a read" violated linearizable\n# hint: Cut the leader off together with its client.';
export const teachersProtocols =
  "Students who know Rust can also write their own protocol and test it in the same simulator. The tutorial is docs/guides/write-a-protocol.md in the source code.";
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

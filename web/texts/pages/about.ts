// The texts of the About page.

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
  "Every lesson has its own address, so you can assign it as homework. Progress stays in each student's browser until they export it as a file.";
export const teachersHomework =
  "The teachers' page replays every task in those files. For a single answer, ask students to press Share: their link shows what they changed.";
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

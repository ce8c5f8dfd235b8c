// The texts of the site's first screen. Like the course, the site is in English only.

export const tagline = "Learn distributed systems by running real protocols and breaking them";
export const shortTagline = "Learn distributed systems by breaking them";
export const siteDescription =
  "A course and a playground for distributed systems. Run Raft, Paxos, vector clocks and more in your browser, crash their nodes and see what survives.";
export const siteNavigation = "Site";
export const course = "Course";
export const allScenarios = "All scenarios";
export const designLink = "Design";
export const designYourOwnSystem = "Design your own system";
export const glossary = "Glossary";
export const about = "About";
export const source = "Source";
export const forTeachers = "For teachers";
export const switchTheme = "Switch between the light, dark and system themes";
export const pageTitle = (title: string) => `${title} · Happens-Before`;
export const untitledScenario = "Untitled scenario";

export const overviewTab = "Overview";
export const welcomeInvitation = "New here? Read the overview";
export const welcomeHeading = "This is a live Raft cluster";
export const welcomeText =
  "Five servers are running the Raft consensus protocol in your browser. Click one to crash it, or drag a line between them to partition the network, and watch how the others react.";
export const welcomeCourseHeading = "New to distributed systems?";
export const welcomeCourseText =
  "The course starts with a single lost message and works up to consensus. Each lesson explains one idea and then lets you break it.";
export const startTheCourse = "Start the course";
export const welcomeDesignText =
  "Connect services, caches and databases, send them traffic and break them";
export const welcomeScenariosText = "Paxos, vector clocks, quorums, leases, gossip and more";
export const welcomeGlossaryText = "The field's terms, each with scenarios that show it";
export const theCourse = "The course";

export const lessonsOnThis = "Lessons that use this scenario";
export const termsInThis = "Terms";
export const addToPlaylist = "Add to my playlist";
export const openMyPlaylist = "Open my playlist";
export const addedToPlaylist = (count: number) => `Added to your playlist as number ${count}.`;
export const playlistIsFull = (most: number) =>
  `A playlist holds at most ${most} scenarios. Remove one first.`;

export const pageNotLoaded = "This page could not be loaded. Check your connection.";
export const loadAgain = "Try again";
export const noSuchLesson = (name: string) => `The course has no lesson called “${name}”.`;

// Under `npm start`, while the first screen is served and the rest is not built yet.
export const stillBuilding =
  "Still building the other protocols, JavaScript nodes and the history checker. They will work here without a reload.";
export const waitingForBuild =
  "This needs the other protocols, JavaScript nodes or the history checker, which are still being built. It will open when they are ready.";
export const buildFailed =
  "The other protocols, JavaScript nodes and the history checker could not be built. The terminal that runs npm start says why.";

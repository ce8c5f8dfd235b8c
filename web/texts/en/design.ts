// The design editor.

const KINDS: Readonly<Record<string, string>> = {
  balancer: "Load balancer",
  cdn: "CDN",
};

/** Settings whose word in the scenario makes a poor label. */
const SETTINGS: Readonly<Record<string, string>> = {
  rate: "Request rate",
  users: "Number of users",
  popularity: "Key popularity",
  "read-back": "Read back after",
  workers: "Workers each",
  time: "Own work",
  p99: "Own work, p99",
  errors: "Error rate",
  queue: "Queue limit",
  order: "Queue order",
  "crash-at": "Crash at requests held",
  "start-up": "Start-up time",
  "max-instances": "Autoscale up to",
  ttl: "Time to live",
  lag: "Replication lag",
  idempotency: "Idempotency keys",
  latency: "Latency to other regions",
  deadline: "Pass the deadline on",
  breaker: "Circuit breaker",
  "combine-reads": "Combine equal reads",
  policy: "Balancing policy",
  poison: "Poison messages",
  price: "Price of each",
  initially: "Initial count",
  changes: "Changes of a count",
};

const asLabel = (word: string) => word.charAt(0).toUpperCase() + word.slice(1).replaceAll("-", " ");

export const partKind = (word: string) => KINDS[word] ?? asLabel(word);
export const partSetting = (word: string) => SETTINGS[word] ?? asLabel(word);
export const partMetric = (word: string) =>
  word.startsWith("p99") ? `Latency, ${word}` : asLabel(word);
export const metricOfRequests = (word: string, request: string) =>
  `${partMetric(word)} of ${request}`;

export const addRow = "Add";
export const addAPart = "Add a part";
export const wholeDesign = "Whole design";
export const designParts = "Parts";
export const designPartsHelp =
  "Select a part to change or crash it. Drag its box to move it, or onto another box to connect the two. A part that you add is connected for you.";
export const resetLayout = "Reset the layout";
export const designHasErrors =
  "The scenario's text has errors, so this is its last valid design. Fix them or discard that text to go on editing.";
export const showDesignErrors = "Show the errors";
export const discardDesignErrors = "Discard the text";

export const partName = "Name";
export const partIdentifier = "Identifier";
export const partIdentifierHelp = "The part's name in the scenario and in captions";
export const boxPosition = "Position";
export const moveBox = (direction: string) => `Move the box ${direction.toLowerCase()}`;
export const resetPosition = "Reset";
export const renameHelp = "Type to rename";
export const crashPart = "Crash";
export const restartPart = "Restart";
export const otherPartFaults = "Other faults";
export const slowPartDown = "Slow down for 5 s";
export const cutPartOff = "Cut off from the network";
export const healDesign = "Heal the network";
export const crashInstance = (name: string) => `Crash ${name}`;
export const restartInstance = (name: string) => `Restart ${name}`;
export const removePart = "Remove";
export const removeNamed = (name: string) => `Remove ${name}`;
export const partSettings = "Settings of the part";
export const morePartSettings = "More settings";
export const changeFromNowOn = "Change settings from now on, not from the start";
export const sliderOf = (label: string) => `${label}, slider`;
export const lowerValue = (label: string) => `Decrease ${label}`;
export const raiseValue = (label: string) => `Increase ${label}`;
export const settingIsOff = "off";
export const noRegion = "none";
export const lastSecondOf = (subject: string) => `${subject} in the last second`;
export const regionMembers = "Parts in this region";

export const requestMix = "Mix of requests";
export const addRequestType = "Add a request";
export const requestTypeName = (name: string) => `Name of the request ${name}`;
export const requestShare = (name: string) => `Share of ${name}`;

export const tables = "Tables";
export const addTable = "Add a table";
export const tableNamed = (name: string) => `Table ${name}`;
export const tableName = (name: string) => `Name of the table ${name}`;
export const keyOfRequest = (name: string) => `Key of ${name}`;
export const keySource = (table?: string, isNew = false) =>
  table === undefined
    ? "for one of the users' keys"
    : `for a ${isNew ? "new key in" : "key of"} ${table}`;

export const onRequest = (name: string) => `On ${name}`;
export const onlyOwnWork = "It does its own work and answers.";
export const addStep = "Add a step";
export const stepWork = (time: string) => (time === "" ? "do its own work" : `work for ${time}`);
export const stepCall = (part: string) => `call ${part}`;
export const stepLookIn = (part: string) => `look in ${part}`;
export const stepRead = (part: string) => `read ${part}`;
export const stepWrite = (part: string) => `write ${part}`;
export const stepFill = (part: string) => `fill ${part}`;
export const stepInvalidate = (part: string) => `invalidate ${part}`;
export const stepPublish = (part: string) => `publish to ${part}`;
export const stepTake = (table: string) => `take one from ${table}`;
export const stepAdd = (table: string) => `add one to ${table}`;
export const stepInsert = (table: string) => `insert a row into ${table}`;
export const tableIn = (table: string, database: string) => `${table} in ${database}`;
export const useTable = (table: string) => `use the table ${table}`;
export const useNewTable = (database: string) => `use a new table in ${database}`;
const FIRST_STEPS: Readonly<Record<string, string>> = {
  take: "take one from a stock, such as seats",
  add: "add one to a count, such as likes",
  insert: "insert a row, such as an order",
};
export const firstStepOfTable = (verb: string) => FIRST_STEPS[verb];
export const copyOfDatabase = (part: string, isReplica: boolean) =>
  `${part} ${isReplica ? "replica" : "primary"}`;
export const stepAsRequest = (step: string, request: string) => `${step} as ${request}`;
export const stepInParallel = (step: string) => `in parallel, ${step}`;
export const stepOnMiss = (step: string) => `on a miss, ${step}`;
export const stepOnFailure = (step: string) => `if that fails, ${step}`;
export const stepInTransaction = (step: string) => `in the same transaction, ${step}`;
export const stepThroughOutbox = (step: string) => `through its outbox, ${step}`;
export const stepForShare = (step: string, share: string) => `for ${share} of requests, ${step}`;
export const stepUndoneOnFailure = (step: string, isRefund: boolean) =>
  `${step}, ${isRefund ? "refunded" : "undone"} on failure`;
export const moveStepUp = "Move up";
export const moveStepDown = "Move down";
export const runStepAfter = "Run after the previous step";
export const runStepInParallel = "Run in parallel with the previous step";
export const runStepAsFallback = "Run as a fallback for the previous step";
export const useTransaction = "Commit in one transaction with the previous step";
export const useOutbox = "Publish through the database's outbox";
export const undoOnFailure = (isRefund: boolean) =>
  `${isRefund ? "Refund" : "Undo"} it if the request fails`;
export const keepOnFailure = "Keep it if the request fails";
export const runStepForShare = "Run for a share of requests";
export const readFromReplica = "Read from a replica";
export const readFromPrimary = "Read from the primary";
export const removeStep = "Remove the step";

export const callsTo = (part: string) => `Calls to ${part}`;
export const deliversTo = (part: string) => `Delivers to ${part}`;
export const connectPartTo = "Connect to…";
export const disconnectPart = "Disconnect";

export const noDesignGoals = "A goal says how fast and how available the system must be.";
export const addDesignGoal = "Add a goal";
export const goalOfOneType = "For one type of request";
export const promisedChecks = "Promises about data";
export const promisedChecksHelp =
  "All of these are watched, but only a promised one can fail the run.";
export const notKept = "not kept";
export const designWarning = (line: number, why: string) => `Warning for line ${line}: ${why}.`;
export const unpromisedError = (statement: string) =>
  `${statement} The design does not promise to avoid that.`;
export const seeHowItHappened = "See how it happened";
export const readyDesigns = "Start from a ready design";

export const designName = "Name of the design";
export const untitledDesign = "Untitled design";
export const designNameTaken = (name: string) => `Another design is already called ${name}.`;
export const saveStatus = {
  saved: "saved in this browser",
  refused: "not saved",
  watched: "only watching",
};
export const saveExplanation = {
  saved: "Saved in this browser.",
  refused: "Not saved, because this browser's storage is full or blocked.",
  watched: "You are watching a run. A change to it is saved as another design.",
  unsaved: "It is saved in this browser as soon as you change it.",
};
export const savedWithoutDraft = (file: string) =>
  `Saved ${file} without your last edit, which has an error. Share can save what you typed.`;
export const savedBesideOtherTab = (name: string) =>
  `Another tab has changed this design, so your version is saved as ${name}.`;
export const openedDesign = (name: string) => `Opened ${name}.`;
export const backToDesign = (name: string) => `You are back at ${name}.`;
export const yourDesigns = "Your designs";
export const showYourDesigns = "Show your designs";
export const noSavedDesigns = "The designs that you change are listed here.";
export const newDesign = "New design";
export const designHasLaterDraft =
  "This is the last version without errors. What you typed later is under “Earlier versions”.";
export const importADesign = "Import a design…";
export const designMenu = (name: string) => `Actions for ${name}`;
export const renameDesign = "Rename";
export const duplicateDesign = "Duplicate";
export const exportDesign = "Export as .hb";
export const deleteDesign = "Delete";
export const copyOfDesign = (name: string) => `${name} (copy)`;
export const savedACopy = (name: string) => `Saved a copy as ${name}.`;
export const deletedDesign = (name: string) => `Deleted ${name}.`;
export const restoreDesign = (name: string) => `Undo deleting ${name}`;
export const damagedDesign = "Damaged design";
export const damagedDesignHelp = "It cannot be read. Export it to see what is left.";

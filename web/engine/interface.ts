// The engine's interface as the page knows it: what `wasm/src` exports, with the shapes of the
// plain objects that cross. Times are virtual µs. Hot data are typed arrays, made anew on each
// call; `canvas.ts` and `timeline.ts` name their layouts.

import type { Designing } from "./design.js";

/** A run that can be watched: of a scenario, or from a recording. */
export interface Watching {
  free(): void;
  text(): string;
  /** The cursor. */
  time(): number;
  /** How far the run has been computed. */
  head(): number;
  /** The text's own end, when it has one. */
  end(): number | undefined;
  ended(): boolean;
  /** Events up to the cursor. */
  events(): number;
  /** 16 hex digits, at the cursor. */
  digest(): string;
  /** When the next step is due; Infinity for never. */
  next_time(): number;
  /** When the picture next changes without an event; Infinity for never. */
  fades(): number;
  /** Plays on: 0 reached, 1 stopped at a violation, 2 the run has ended, 3 budget spent. */
  advance(until: number): number;
  seek(time: number): void;
  step(): boolean;
  /** On to the next change that can be seen. */
  step_change(): boolean;
  describe(): Description;
  lines(): LineView[];
  checks(): CheckView[];
  /** The checks that the scenario's settings switch off. A recording does not know them. */
  switched_off?(): CheckView[];
  beats(): Beats;
  actions(): ActionView[];
  /** The first violation at or before the cursor. */
  violation(): Violation | undefined;
  picture(shape: string): Picture;
  /** The picture laid out for a room of this size in CSS px. It is larger only if it cannot be made
   * to fit. In a large room it is smaller, for the page to enlarge. */
  picture_for(width: number, height: number): Picture;
  /** Groups that are not as the page has them. */
  changed_groups(): Group[];
  /** Whether `changed_groups` has found another arrangement than the last `picture` had. */
  rearranged(): boolean;
  /** The legend's markup and size. */
  key(): { svg: string; width: number; height: number };
  frame(): Float64Array;
  lanes(from: number): Float64Array;
  /** Shrinks when history was cut: then read anew from 0. */
  lanes_length(): number;
  operation_bars(): Float64Array;
  flags(): FlagView[];
  step_back(): boolean;
  /** Nothing but pulses and timers happens before this time. */
  quiet_until(limit: number): number;
  /** Time of the next (1) or previous (-1) fault or caption; NaN for none. */
  seek_flag(direction: number): number;
  declaration(): Declaration;
  operations(): OperationView[];
  inspect(node: string): Inspection | undefined;
  /** Events up to the head from the `from`-th on, packed: see `spacetime/columns.ts`. */
  spacetime(from: number, most: number): Uint32Array;
  /** The ID of the first event that the run holds, and the ID after the last. The first is 0 except
   * in a long run, where reading other events takes a replay. A recording holds all of its own. */
  held_events?(): Uint32Array;
  /** Whether a recording leaves out most messages and timers, as that of a long run does. */
  is_abridged?(): boolean;
  /** Nothing if the run measures nothing. Without `withSeries`, `series` is empty. */
  measurements(withSeries: boolean): Measurements | undefined;
  /** An event in one line of plain words. */
  event_words(event: number): string;
  /** For each node: its events with a smaller number than this happened before an event, or are it. */
  causal_past(event: number): Uint32Array;
  /** For each node: its events from this number on happened after an event, or are it. */
  causal_future(event: number): Uint32Array;
  /** How two events stand to each other. */
  relation(a: number, b: number): Relation | undefined;
  /** Stamp of an event by a kind of logical clock; empty for what is no event of a process. */
  stamp(kind: string, event: number): string;
  /** What a mark says beyond its name; only recordings have such. */
  said?(event: number): string;
  /** Puts a node somewhere else on the stage: thousandths of the drawing's width and height. The
   * next picture has it there. */
  place_node(node: string, x: number, y: number): void;
  /** All nodes stand where they belong again. */
  put_back(): void;
  /** Keeps "How it happened" in the picture while the cursor goes back to its steps. */
  keep_causes(): void;
  /** Says whether a figure draws heartbeats and other routine messages. */
  show_routine(isShown: boolean): void;
}

/** A run of a scenario, which can also be changed and explained. */
export interface Engine extends Watching, Partial<Designing> {
  /** Plays towards an instant, through violations, for about so many ms of real time; false when
   * there is more to play. */
  advance_within(until: number, budgetMs: number): boolean;
  /** Makes the calls that move the cursor return early while users' programs have much to do, or
   * while they compute more of a long run. */
  yield_to_page(): void;
  /** Whether the latest such call returned early. Repeating it goes on. */
  yielded(): boolean;
  /** The limit that keeps the run from going on, such as "the limit of 2000000 events". */
  limit(): string | undefined;
  /** The body of an event's message, or the lines that it logs. Empty except with users' own nodes. */
  event_text(event: number): string;
  /** Where this run and another of the same beginning part, as far as both are known. */
  parting(other: Engine): Parting | undefined;
  /** How the run up to the cursor answers each task of the scenario that it was made from, which
   * has the goals' rules in its comments. Throws `Diagnostic[]`. */
  assess(original: string): Assessment[];
  /** The lines that differ from the original. Throws `Diagnostic[]`. */
  changes(original: string): Change[];
  /** The time after the run's end at which one more task would be done. It plays a copy of the
   * whole run. Throws `Diagnostic[]`. */
  end_needed(original: string): number | undefined;
  /** Does it just after the cursor, by writing a line. Throws `Diagnostic[]`. */
  act(action: string): Edit;
  /** The line that `act` would write. Throws `Diagnostic[]`. */
  ghost(action: string): Edit;
  /** Another text, same instant. Throws `Diagnostic[]` and keeps the run. */
  edit(text: string): void;
  /** What another time for an `at` line would write; nothing for any other line. */
  retimed(line: number, time: number): Edit | undefined;
  without_line(line: number): string;
  with_seed(seed: string): string | undefined;
  without_bug(bug: string): string;
  /** The whole scenario after the action `!edit N`, which is one of the scenario's own buttons. */
  button_text(button: number): string | undefined;
  /** The scenario with another lead figure, which is one of `Picture.diagram.figures`. */
  with_figure(name: string): string | undefined;
  menu(node: string): Choice[];
  link_menu(a: string, b: string): Choice[];
  message_menu(id: number): Choice[];
  /** What the run has cost up to the cursor; reads all events. */
  counts(): Counts;
  /** The parameters that can change during the run, with their values at the cursor. */
  live_parameters(): LiveParameter[];
  /** The latest traced requests, newest first. */
  traces(): TracedRequest[];
  /** One of them, drawn as it was collected and as it really happened. */
  waterfalls(request: string, widthPx: number): Waterfall[];
  partition_report(): PartitionReport | undefined;
  network_menu(): Choice[];
  /** The text with this `chaos` line in the place of the one that it has, or without any. */
  with_chaos(line?: string): string;
  /** The text with its `chaos` line written out as the lines that it draws. */
  with_chaos_frozen(): string | undefined;
  chaos_kinds(): ChaosKind[];
  /** What is wrong with a node now. */
  ails(node: string): AilNote[];
  /** What an action models; nothing for what is no fault. */
  note(action: string): AilNote | undefined;
  /** What began or ended to be wrong, packed: see `fault-spans.ts`. */
  troubles(): Float64Array;
  /** Number of the client operation that an event goes back to. */
  operation_of(event: number): number | undefined;
  /** The events of an operation: its request, and its end if it has one. */
  events_of(operation: number): Uint32Array;
  goals(): GoalView[];
  /** Why an event happened. */
  account(event: number): Account | undefined;
  /** What the step of an event made of its node; nothing for an event of no node. */
  state_change(event: number): StateChange | undefined;
  /** The event in which a node was told something last. */
  last_step(node: string): number | undefined;
  /** What somebody waits for, and why it has not happened. */
  why_not(): WhyNot[];
  /** Cuts through the run, as a protocol records them. */
  cuts(): CutView[];
  /** The run up to the cursor as another tool reads it. */
  exported(form: ExportForm): string;
  /** The instant as a picture that stands alone, in SVG, with room for so many lines of its
   * caption. */
  still(view: "stage" | "spacetime", theme: "auto" | "light" | "dark", lines: number): string;
  /** The same of the stage, laid out for a room of this size as by `picture_for`. */
  still_for(theme: "auto" | "light" | "dark", lines: number, width: number, height: number): string;
  /** Exactly this stretch of the space-time diagram: px, virtual µs, µs for each px. */
  diagram(width: number, height: number, from: number, perPx: number, theme: string): string;
  /** The instant in plain sentences, a paragraph for each thing worth knowing. */
  telling(): string[];
  /** Goes to the instant that tells most of the run, and says which, virtual µs. */
  seek_telling(): number;
}

/** A form that other tools read: a ShiViz log, a Jepsen history, a Mermaid diagram, a recording as
 * JSON lines (`docs/trace.md`). */
export type ExportForm = "shiviz" | "jepsen" | "mermaid" | "recording";

/** Something that a process was told: by that its handler is found. */
export interface Handled {
  event: number;
  words: string;
  what: "message" | "timer" | "request" | "disk" | "order" | "boot";
  /** Of a message. */
  kind: string;
  /** Of a timer: its place among the protocol's timers. */
  timer?: number | undefined;
  client: boolean;
}

/** A rule that fired, with its operands and where the paper states it. */
export interface Fired {
  event: number;
  name: string;
  about: string;
  source: string;
  operands: [name: string, value: string][];
}

/** Why an event happened. */
export interface Account {
  words: string;
  time: number;
  node: string;
  /** Of what waited for the disk: the sync, then what had written last of all that it stored. */
  handled: Handled[];
  rules: Fired[];
  /** Each the direct cause of the one before. */
  causes: { event: number; words: string; time: number }[];
}

/** What a node says of itself under a name, on both sides of a step. */
export interface FieldChange {
  name: string;
  before?: string | undefined;
  after?: string | undefined;
}

/** The state of a node on both sides of a step. */
export interface StateChange {
  node: string;
  fields: FieldChange[];
}

/** A reason, and where the paper states the rule behind it. */
export interface Because {
  sentence: string;
  source: string;
}

/** A question, and its answer with what it follows from. */
export interface WhyNot {
  question: string;
  because: Because[];
}

/** A cut: for each node that has recorded, the event at which it did. */
export interface CutView {
  number: number;
  events: [node: number, event: number][];
  complete: boolean;
  /** Messages taken before the cut that leave after it: with any, it is not consistent. */
  backwards: [leaves: number, taken: number][];
}

/** What the clients on one side of a partition saw. */
export interface Side {
  servers: string;
  requests: number;
  answered: number;
  stale_reads: number;
  lost_writes: number;
}
/** A run's first partition: see `happens_before::run::PartitionReport`. */
export interface PartitionReport {
  sides: Side[];
  converged_us: number | undefined;
  latency_us: number | undefined;
}

/** How two events stand to each other, and through which messages. */
export interface Relation {
  word: "same" | "before" | "after" | "concurrent";
  sentence: string;
  /** Receipts of the messages on a shortest way from the earlier to the later one. */
  receives: number[];
}

/** The engine. */
export interface EngineClass {
  version(): string;
  /** A new seed from 1 to `most`. */
  random_seed(most: number): number;
  /** A scenario under another protocol; throws `Diagnostic[]` where it cannot run. */
  switched(text: string, protocol: string): Switched;
  /** A scenario with another program for its nodes. */
  with_program(text: string, source: string): string;
  /** A scenario as HTML for a page: the tag, a picture of an instant, its words, a link and the
   * text, by the words that stand after the name of a fenced block. Throws a text when those are
   * wrong, `Diagnostic[]` when the scenario is. */
  block(text: string, options: string, lab: string): string;
  /** What could stand at the end of `prefix`, the beginning of a line of this text. */
  completions(text: string, prefix: string): Completions;
  /** Throws `Diagnostic[]` when the text cannot be played. */
  new (text: string): Engine;
}

/** A search for a seed that breaks a text, and the shrinking of what it finds. */
export interface Explorer {
  /** The first of so many seeds whose run violates a check, or NaN. */
  search(from: number, count: number): number;
  /** Begins to shrink the run of a seed; false if it violates nothing. */
  begin(seed: number): boolean;
  /** Plays at most so many smaller texts. */
  shrink(most: number): ShrinkProgress | undefined;
  /** The smallest text so far. */
  text(): string;
  /** The violated check in words. */
  check(): string;
}
export interface ExplorerClass {
  /** Throws `Diagnostic[]` when the text cannot be played. */
  new (text: string): Explorer;
}
/** How far the shrinking of a text is. */
export interface ShrinkProgress {
  before: TextSize;
  now: TextSize;
  /** Smaller texts played. */
  played: number;
  steps: number;
  over: boolean;
}
/** Lines that are not blank, lines of faults, steps up to the violation. */
export interface TextSize {
  lines: number;
  faults: number;
  steps: number;
}

/** A recorded run. */
export interface RecordingClass {
  /** Throws `Diagnostic[]` with the line of the file that is wrong. */
  new (file: string): Watching;
}

/** A sign, painted layer by layer. */
export interface SignDrawing {
  number: string;
  layers: { d: string; fill: string; stroke: string; width: number }[];
}

/** Where two runs part; `here` and `there` are empty when nothing happens any more. */
export interface Parting {
  time: number;
  here: string;
  there: string;
  same: number;
}

/** A text under another protocol. */
export interface Switched {
  text: string;
  /** Lines that became comments, and why. */
  aside: { line: number; why: string }[];
}
/** What a run has cost; times are virtual µs. */
export interface Counts {
  /** Server to server, when sent. */
  messages: number;
  bytes: number;
  /** Syncs of disks that are done. */
  syncs: number;
  answered: number;
  given_up: number;
  /** Message delays from request to answer, the median; and the syncs on that path. */
  rounds: number;
  syncs_waited: number;
  /** From request to answer. */
  wait: number;
  wait_longest: number;
  /** Somebody waited longer than a client does, and nobody was answered. */
  unavailable: number;
  leaders: number;
}

/** A parameter's value that the nodes share, and the nodes that have another. */
export interface LiveParameter {
  parameter: Parameter;
  value: [low: number, high: number];
  exceptions: [node: string, value: [low: number, high: number]][];
}
/** A measurement that is sampled every 250 ms. */
export type SampledMeasure =
  | "load"
  | "retries"
  | "throughput"
  | "goodput"
  | "errors"
  | "queue-depth"
  | "mean-latency"
  | "p50"
  | "p95"
  | "p99";
/** A measurement, by its name in scenarios. */
export type Measure =
  | SampledMeasure
  | "overall-mean-latency"
  | "overall-p50"
  | "overall-p99"
  | "overall-errors"
  | "success-rate";
/** What a system under load has measured. Times and latencies are virtual µs. */
export interface Measurements {
  /** The number of new requests since the run began. */
  requests: number;
  /** The latest values. A latency has none while there are no replies. */
  last: Record<Measure, number | undefined>;
  series: Partial<Record<SampledMeasure, [time: number, value: number][]>>;
}
export interface TracedRequest {
  name: string;
  outcome: string;
  started: number;
  duration: number;
  /** Some of its spans have reached the collector. */
  is_collected: boolean;
  /** It violated a check. */
  is_wrong: boolean;
}
/** The markup of a waterfall, and the same in words. */
export interface Waterfall {
  svg: string;
  label: string;
  width: number;
  height: number;
}

/** What could stand at a place of a line. */
export interface Completions {
  /** Characters of the line before the word that they would be. */
  from: number;
  words: { word: string; about: string }[];
}

/** What a node says of itself. */
export interface Inspection {
  name: string;
  fields: [string, string][];
}

export interface Diagnostic {
  line: number;
  column: number;
  length: number;
  message: string;
  hint: string;
} // "unknown action “partion”." / "Did you mean partition?"
export interface CatalogueEntry {
  tab: string;
  name: string;
  title: string;
  about: string;
  /** Search terms, separated by commas. */
  keywords: string;
  text: string;
  hero: boolean;
}
export interface Edit {
  line: number;
  text: string;
  at: number;
  replaced: string;
} // line number (1..) and its text; `replaced` = whole new text
/** A protocol in the list that the build writes. */
export interface ProtocolEntry {
  name: string;
  title: string;
  /** One sentence. */
  summary: string;
  /** The search terms of its scenarios. */
  keywords: string;
  /** Each operation with the kinds of its arguments: "put Key Value". */
  operations: string[];
  /** The formal names of its checks. */
  checks: string[];
  /** The scenario that "New scenario" opens. */
  starter: string;
}
/** A parameter of a protocol. Durations are µs, and a choice is its place among the words. */
export interface Parameter {
  name: string;
  unit: "Duration" | "DurationRange" | "Count" | { Choice: string[] };
  default: [low: number, high: number];
  range: [least: number, most: number];
  about: string;
}
/** What a protocol says of itself. */
export interface Declaration {
  name: string;
  title: string;
  nodes: [least: number, most: number];
  parameters: Parameter[];
  /** The commands that `tell` gives to a node. */
  orders: { name: string; arguments: string[]; about: string }[];
  bugs: { name: string; repair: string; about: string; source: string }[];
  checks: { plain: string; formal: string }[];
  events: { name: string; about: string; source: string }[];
  operations: { name: string; arguments: string[]; about: string }[];
  /** What a node can be, by the protocol's own word. */
  states: { name: string; family: string }[];
}
export interface Description {
  title: string;
  protocol: { name: string; title: string; rack: string };
  subtitle: string /* "Raft · 5 nodes · seed 7" */;
  seed: string;
  nodes: string[] /* n1.. then c1.. */;
  servers: number;
  median_flight: number;
  /** The picture shows flows instead of single messages. */
  shows_flows: boolean;
  has_live_parameters: boolean;
  bugs: string[];
}
export interface LineView {
  state: "header" | "played" | "ahead" | "skipped" | "standing";
  at?: number | undefined;
  resolved: string /* "n3" or "" */;
  reason: string;
  violated: boolean;
  /** What the fault that it is models in the real world; empty for no fault. */
  models: string;
  /** Why the protocol does not tolerate it; empty when it does. */
  beyond: string;
}
export type CheckStatus = "holds" | "violated" | "unknown" | "not judged" | "not due";
export interface CheckView {
  plain: string;
  /** The name that the check had before it was renamed; missing if it never was. */
  former_name?: string | undefined;
  formal: string;
  /** "holds" includes what is not judged, and "pending" a check for which it is too early. */
  state: "holds" | "violated" | "unknown" | "pending";
  /** The verdict to show, which tells those cases apart. The engine always gives it. */
  status?: CheckStatus;
  detail: string /* "violated at 1.318 s", "18 operations" */;
  expected: boolean;
  line?: number | undefined;
}
export interface Beat {
  time: number;
  /** Its line in the scenario, or 0 if the engine has narrated it from the run's events. */
  line: number;
  text: string;
  under: string;
  /** What is asked before it goes on; empty for nothing. */
  question: string;
  answers: string[];
  /** The answer to an earlier question that the run has borne out; empty for none. */
  bears_out: string;
}
/** What is to be brought about by lines of one's own. */
export interface GoalView {
  text: string;
  line: number;
  /** When it was, virtual µs. */
  reached?: number | undefined;
}
/** How a run answers one task. */
export interface Assessment {
  goal: string;
  /** When the goal was reached in a way that counts, virtual µs. */
  reached?: number | undefined;
  /** Why the run does not count although it reaches the goal; otherwise empty. */
  objection: string;
  /** Empty unless the task is done and has an explanation. */
  explanation: string;
}
/** A line that differs from the original scenario. */
export interface Change {
  /** Empty if the line was added. */
  before: string;
  /** Empty if the line was removed. */
  after: string;
  /** When it first made a difference, in virtual µs; missing if it has made none by the cursor. */
  time_us?: number | undefined;
}
export interface Beats {
  total: number;
  position: number /* how many spoken at cursor */;
  spoken: Beat[];
}
export interface ActionView {
  label: string;
  action: string /* what it writes, without the time: "crash n3"; "!partition" opens the cut tool, "!why", "!first-cause", "!play-on", "!repair NAME", "!edit N", "!text …" are the page's */;
  key: string;
  resolved: string;
}
/** An entry of a menu. */
export interface Choice {
  /** The step of the menu that it stands in; empty for the first. */
  group: string;
  label: string;
  /** What it writes, without the time; "!…" is for the page itself. */
  action: string;
  models: string;
  beyond: string;
}
/** What is wrong, in words, and what that models. */
export interface AilNote {
  words: string;
  models: string;
  beyond: string;
}
/** A kind of fault that `chaos` draws from. */
export interface ChaosKind {
  word: string;
  /** Faults of this kind that the protocol tolerates, and those that it does not. */
  faults: string[];
  beyond: string[];
}
export interface OperationView {
  client: string;
  request: string;
  answer: string;
  invoked: number;
  returned?: number | undefined;
  state: "open" | "ok" | "gave up";
}
export interface Violation {
  time: number;
  event: number;
  check: string;
  /** What has gone wrong, in a few words: "A result is invalid". Recordings do not have it. */
  failure?: string | undefined;
  /** The name that the check had before it was renamed; missing if it never was. */
  former_name?: string | undefined;
  statement: string /* "Two leaders in term 2: n1 and n4." */;
  /** The statement without the hint or the quotation from a log that it ends with. */
  summary?: string | undefined;
  /** Which rule of the protocol to look at. Recordings have it only in the statement. */
  hint?: string | undefined;
  cause: string;
  cause_time?: number | undefined;
  repair?: { bug: string; label: string } | undefined;
  /** With users' own nodes: the scenario's line at which the program failed, or the event at which
   * an operation with an invalid result ended. */
  blame?: { line?: number; event?: number } | undefined;
  expected: boolean;
}
/** The figures of a test of users' own nodes: see `happens_before_maelstrom::Summary`. */
export interface Summary {
  operations: { started: number; ok: number; failed: number; unknown: number };
  server_messages: number;
  latency?: Quantiles | undefined;
  stable_latency?: Quantiles | undefined;
}
export interface Quantiles {
  median_us: number;
  p99_us: number;
  max_us: number;
}
export interface FlagView {
  time: number;
  label: string;
  line: number;
  played: boolean;
}
export type Area = readonly [left: number, top: number, right: number, bottom: number];
// Picture: two drawings, "ring" (nodes, links, walls, clients) and "rack" (logs and key). Each group's svg is the inner markup of one <g>.
export interface Picture {
  ring: { width: number; height: number };
  rack: { width: number; height: number };
  nodes: { name: string; x: number; y: number; r: number; server: boolean }[];
  links: {
    a: string;
    b: string;
    x0: number;
    y0: number;
    cx: number;
    cy: number;
    x1: number;
    y1: number;
  }[];
  groups: Group[];
  /** Only a protocol's own diagram has this; the ring and log table does not. */
  diagram?: {
    /** The part of the ring that belongs to the nodes. The rest is panels. */
    area: Area;
    /** The nodes that a figure draws as boxes. */
    boxes?: { name: string; area: Area }[];
    /** What the lead figure is about at this instant. */
    subject?: Area | undefined;
    /** Heartbeats and other routine messages are drawn. */
    shows_routine?: boolean;
    /** The nodes are at the starts of lanes, and cannot be moved. */
    is_space_time: boolean;
    /** The names of the figures that can lead, such as "merkle-tree", and the one that does. */
    figures?: string[];
    figure?: string | undefined;
  };
}
export interface Group {
  drawing: "ring" | "rack";
  key: string /* "links", "walls", "node:n1", "part:m1", "row:n1", "head", "panel:0", "key" */;
  svg: string;
  label: string; /* for a node: accessible name "n3, leader of term 1, running" */
}

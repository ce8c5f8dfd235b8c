import type { Designing } from "./design.js";
import type { Transcript } from "./sequence.js";
/** The read-only interface of a run, shared by live simulations and recordings. */
export interface Watching {
    free(): void;
    text(): string;
    /** The cursor, which is the current time in the run. */
    time(): number;
    /** How far the run has been computed. */
    head(): number;
    /** The end time that the scenario sets, if any. */
    end(): number | undefined;
    ended(): boolean;
    /** The number of events up to the cursor. */
    events(): number;
    /** A hash of the run up to the cursor, as 16 hex digits. */
    digest(): string;
    /** The time of the next step, or Infinity if there is none. */
    next_time(): number;
    /** The next time that the picture changes without an event, or Infinity if it never does. */
    fades(): number;
    /**
     * Plays up to `until`. Returns 0 if it got there, 1 if it stopped at a violation, 2 if the run
     * ended, and 3 if it used up the event budget for one call.
     */
    advance(until: number): number;
    seek(time: number): void;
    step(): boolean;
    /** Advances to the next visible change. */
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
    /**
     * The picture, laid out for a container of this size in CSS px. It is larger only if it cannot be
     * made to fit. For a large container it is smaller, and the page scales it up.
     */
    picture_for(width: number, height: number): Picture;
    /** The SVG groups that have changed since the page last fetched them. */
    changed_groups(): Group[];
    /** Whether `changed_groups` found that the layout has changed since the last `picture`. */
    rearranged(): boolean;
    /** The legend's markup and size. */
    key(): {
        svg: string;
        width: number;
        height: number;
    };
    frame(): Float64Array;
    lanes(from: number): Float64Array;
    /** The number of lane entries. It decreases when history is discarded; read again from 0 then. */
    lanes_length(): number;
    operation_bars(): Float64Array;
    flags(): FlagView[];
    step_back(): boolean;
    /** The end of the current quiet stretch, in which only heartbeats and timers occur. */
    quiet_until(limit: number): number;
    /** The time of the next (1) or previous (-1) fault or caption, or NaN if there is none. */
    seek_flag(direction: number): number;
    declaration(): Declaration;
    operations(): OperationView[];
    inspect(node: string): Inspection | undefined;
    /**
     * Up to `most` computed events, starting at `from`. See `spacetime/columns.ts` for the layout.
     */
    spacetime(from: number, most: number): Uint32Array;
    /**
     * The range of event IDs that the run holds in memory, with an exclusive end. It starts at 0
     * except in a long run, where reading other events needs a replay. A recording holds them all.
     */
    held_events?(): Uint32Array;
    /** Whether the recording omits most messages and timers. Recordings of long runs do. */
    is_abridged?(): boolean;
    /** Undefined if the run has no measurements. Without `withSeries`, `series` is empty. */
    measurements(withSeries: boolean): Measurements | undefined;
    /** A one-line description of an event. */
    event_words(event: number): string;
    /**
     * For each node, a bound on IDs: its events below the bound are `event` or happened before it.
     */
    causal_past(event: number): Uint32Array;
    /**
     * For each node, a bound on IDs: its events from the bound on are `event` or happened after it.
     */
    causal_future(event: number): Uint32Array;
    /** The causal relation between two events. */
    relation(a: number, b: number): Relation | undefined;
    /** An event's timestamp under one kind of logical clock. Empty if no process has the event. */
    stamp(kind: string, event: number): string;
    /** The text attached to a mark event. Only recordings have this method. */
    said?(event: number): string;
    /**
     * Moves a node on the stage, from the next picture on. Coordinates are in thousandths of the
     * drawing's width and height.
     */
    place_node(node: string, x: number, y: number): void;
    /** Returns all nodes to their default positions. */
    put_back(): void;
    /** The type of the message that an event sends. Empty except in users' own code. */
    message_type(event: number): string;
    /** The run up to the cursor, for the sequence view. */
    transcript(): Transcript;
    /** How the step that produced an event changed its node. */
    state_change(event: number): StateChange | undefined;
    /** Sets whether a figure draws heartbeats and other routine messages. */
    show_routine(isShown: boolean): void;
}
/** A run of a scenario, which can also be changed and explained. */
export interface Engine extends Watching, Partial<Designing> {
    /**
     * Plays towards `until` for about `budgetMs` of real time, without stopping at violations.
     * Returns false if there is more to play.
     */
    advance_within(until: number, budgetMs: number): boolean;
    /**
     * Lets calls that move the cursor return early, so that the page stays responsive while they run
     * a user's slow program or compute more of a long run.
     */
    yield_to_page(): void;
    /** Whether the latest such call returned early. Repeat the call to continue. */
    yielded(): boolean;
    /** The limit that has stopped the run, such as "the limit of 2000000 events". */
    limit(): string | undefined;
    /** The body of an event's message, or the lines that it logs. Empty except with users' own nodes. */
    event_text(event: number): string;
    /** Where this run first diverges from another, as far as both have been computed. */
    parting(other: Engine): Parting | undefined;
    /**
     * Grades the run up to the cursor against each task of `original`, the scenario that it was
     * derived from. The goals' rules are in that scenario's comments. Throws `Diagnostic[]`.
     */
    assess(original: string): Assessment[];
    /** The parts of the goal with this description that are not met at the cursor. */
    shortfalls(goal: string): Shortfall[];
    /** The lines that differ from the original. Throws `Diagnostic[]`. */
    changes(original: string): Change[];
    /**
     * The later end time at which one more task would be completed, if any. This plays a copy of the
     * whole run. Throws `Diagnostic[]`.
     */
    end_needed(original: string): number | undefined;
    /** Performs an action just after the cursor, by adding a line. Throws `Diagnostic[]`. */
    act(action: string): Edit;
    /** The line that `act` would write. Throws `Diagnostic[]`. */
    ghost(action: string): Edit;
    /**
     * Replaces the scenario and keeps the cursor. Throws `Diagnostic[]`, leaving the run unchanged.
     */
    edit(text: string): void;
    /** The edit that would move an `at` line to another time. Undefined for any other line. */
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
    /** The run's costs up to the cursor. This scans all events. */
    counts(): Counts;
    /** The parameters that can change during the run, with their values at the cursor. */
    live_parameters(): LiveParameter[];
    /** The latest traced requests, newest first. */
    traces(): TracedRequest[];
    /** Draws a traced request twice: as it was collected, and as it really happened. */
    waterfalls(request: string, widthPx: number): Waterfall[];
    partition_report(): PartitionReport | undefined;
    network_menu(): Choice[];
    /** The scenario with its `chaos` line replaced by `line`, or removed if `line` is omitted. */
    with_chaos(line?: string): string;
    /** The scenario with its `chaos` line expanded into the faults that it generates. */
    with_chaos_frozen(): string | undefined;
    chaos_kinds(): ChaosKind[];
    /** The faults that currently affect a node. */
    ails(node: string): AilNote[];
    /** The real-world failure that an action models. Undefined if the action is not a fault. */
    note(action: string): AilNote | undefined;
    /** The start and end of each fault. See `fault-spans.ts` for the layout. */
    troubles(): Float64Array;
    /** The number of the client operation that caused an event. */
    operation_of(event: number): number | undefined;
    /** The events of an operation: its request, and its end if it has one. */
    events_of(operation: number): Uint32Array;
    goals(): GoalView[];
    /** Explains why an event happened. */
    account(event: number): Account | undefined;
    /** The latest event in which a node handled an input. */
    last_step(node: string): number | undefined;
    /** What the run is waiting for, and why it has not happened. */
    why_not(): WhyNot[];
    /** The cuts (global snapshots) that the protocol has recorded. */
    cuts(): CutView[];
    /** Exports the run up to the cursor in another tool's format. */
    exported(form: ExportForm): string;
    /** The current state as a standalone SVG, with space for `lines` lines of caption. */
    still(view: "stage" | "spacetime" | "sequence", theme: "auto" | "light" | "dark", lines: number): string;
    /** Like `still` for the stage, but laid out for a given size, as in `picture_for`. */
    still_for(theme: "auto" | "light" | "dark", lines: number, width: number, height: number): string;
    /**
     * Draws part of the space-time diagram. The size is in px, `from` is in virtual µs, and `perPx`
     * is in µs per px.
     */
    diagram(width: number, height: number, from: number, perPx: number, theme: string): string;
    /** Describes the current state in plain sentences, with one paragraph per topic. */
    telling(): string[];
    /** Seeks to the most representative moment of the run, and returns its time in virtual µs. */
    seek_telling(): number;
}
/**
 * An export format: a ShiViz log, a Jepsen history, a Mermaid diagram, or a recording as JSON lines
 * (`docs/reference/recordings.md`).
 */
export type ExportForm = "shiviz" | "jepsen" | "mermaid" | "recording";
/** An input that a process handled. The page uses it to find the handler's source code. */
export interface Handled {
    event: number;
    words: string;
    what: "message" | "timer" | "request" | "disk" | "order" | "boot";
    /** For a message, its kind. */
    kind: string;
    /** For a timer, its index among the protocol's timers. */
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
    /**
     * The input that the process was handling. If the event waited for the disk, this lists the sync
     * and then the input that wrote the last of the synced records.
     */
    handled: Handled[];
    rules: Fired[];
    /** The chain of causes. Each entry directly caused the one before it in the list. */
    causes: {
        event: number;
        words: string;
        time: number;
    }[];
}
/** The value of one of a node's fields before and after a step. */
export interface FieldChange {
    name: string;
    before?: string | undefined;
    after?: string | undefined;
}
/** The state of a node before and after a step. */
export interface StateChange {
    node: string;
    fields: FieldChange[];
}
/** A reason, and where the paper states the rule behind it. */
export interface Because {
    sentence: string;
    source: string;
}
/** A question about why something has not happened, and the chain of reasons that answers it. */
export interface WhyNot {
    question: string;
    because: Because[];
}
/** A cut: the event at which each node recorded its state, for those that have done so. */
export interface CutView {
    number: number;
    events: [node: number, event: number][];
    complete: boolean;
    /** Messages that are sent after the cut but delivered before it, which make it inconsistent. */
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
/** A part of a goal that a run does not meet: see `happens_before::run::Shortfall`. */
export type Shortfall = Readonly<{
    kind: "not-violated";
    check: string;
    holds: boolean;
} | {
    kind: "violated";
    check: string;
} | {
    kind: "value";
    node: string;
    name: string;
    operator: string;
    wanted: string;
    found: string;
} | {
    kind: "false";
    property: string;
} | {
    kind: "events";
    event: string;
    node: string;
    wanted: number;
    found: number;
}>;
/** A run's first partition: see `happens_before::run::PartitionReport`. */
export interface PartitionReport {
    sides: Side[];
    converged_us: number | undefined;
    latency_us: number | undefined;
}
/** The causal relation between two events, and the messages that establish it. */
export interface Relation {
    word: "same" | "before" | "after" | "concurrent";
    sentence: string;
    /** The receive events on a shortest causal path from the earlier event to the later one. */
    receives: number[];
}
/** The engine's constructor and static methods. */
export interface EngineClass {
    version(): string;
    /** A new seed from 1 to `most`. */
    random_seed(most: number): number;
    /** Converts a scenario to another protocol. Throws `Diagnostic[]` if it cannot run there. */
    switched(text: string, protocol: string): Switched;
    /** Replaces the program that a scenario's nodes run. */
    with_program(text: string, source: string): string;
    /**
     * Renders a scenario as embeddable HTML: the element, a still picture, its description, a link
     * and the source. `options` is the rest of the fenced block's info string. Throws a string if the
     * options are invalid, and `Diagnostic[]` if the scenario is.
     */
    block(text: string, options: string, lab: string): string;
    /** The completions at the end of `prefix`, which is the start of a line of the scenario. */
    completions(text: string, prefix: string): Completions;
    /** Throws `Diagnostic[]` if the scenario is invalid. */
    new (text: string): Engine;
}
/** Searches for a seed under which a scenario violates a check, and shrinks the failing run. */
export interface Explorer {
    /** Tries `count` seeds starting at `from`. Returns the first that violates a check, or NaN. */
    search(from: number, count: number): number;
    /** Starts shrinking a seed's run. Returns false if the run violates no check. */
    begin(seed: number): boolean;
    /** Tries up to `most` smaller scenarios. */
    shrink(most: number): ShrinkProgress | undefined;
    /** The smallest failing scenario so far. */
    text(): string;
    /** The name of the violated check. */
    check(): string;
}
export interface ExplorerClass {
    /** Throws `Diagnostic[]` if the scenario is invalid. */
    new (text: string): Explorer;
}
/** The progress of shrinking a scenario. */
export interface ShrinkProgress {
    before: TextSize;
    now: TextSize;
    /** The number of smaller scenarios tried. */
    played: number;
    steps: number;
    over: boolean;
}
/** A scenario's size: its non-blank lines, its fault lines, and the steps up to the violation. */
export interface TextSize {
    lines: number;
    faults: number;
    steps: number;
}
/** A recorded run. */
export interface RecordingClass {
    /** Throws `Diagnostic[]` with the line number if the file is malformed. */
    new (file: string): Watching;
}
/** A message symbol, as layers of SVG paths. */
export interface SignDrawing {
    number: string;
    layers: {
        d: string;
        fill: string;
        stroke: string;
        width: number;
    }[];
}
/** Where two runs diverge. `here` or `there` is empty if that run has no further event. */
export interface Parting {
    time: number;
    here: string;
    there: string;
    same: number;
}
/** A scenario that has been converted to another protocol. */
export interface Switched {
    text: string;
    /** The lines that were commented out, each with the reason. */
    aside: {
        line: number;
        why: string;
    }[];
}
/** The costs of a run. Times are in virtual µs. */
export interface Counts {
    /** Messages between servers, counted when they are sent. */
    messages: number;
    bytes: number;
    /** Completed disk syncs. */
    syncs: number;
    answered: number;
    given_up: number;
    /**
     * The median number of message delays on an operation's critical path. `syncs_waited` counts the
     * syncs on that path.
     */
    rounds: number;
    syncs_waited: number;
    /** The median latency from request to reply. */
    wait: number;
    wait_longest: number;
    /**
     * The total time without service: the periods, longer than the client timeout, in which some
     * client was always waiting and none got a reply.
     */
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
export type SampledMeasure = "load" | "retries" | "throughput" | "goodput" | "errors" | "queue-depth" | "mean-latency" | "p50" | "p95" | "p99";
/** A measurement, by its name in scenarios. */
export type Measure = SampledMeasure | "overall-mean-latency" | "overall-p50" | "overall-p99" | "overall-errors" | "success-rate";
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
/** The markup of a waterfall chart, and its text alternative. */
export interface Waterfall {
    svg: string;
    label: string;
    width: number;
    height: number;
}
/** The words that can complete a line at some position. */
export interface Completions {
    /** The offset in the line at which the completed word starts, in characters. */
    from: number;
    words: {
        word: string;
        about: string;
    }[];
}
/** A node's state, as the named fields that it reports. */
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
}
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
}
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
/** A protocol's parameter. Durations are in µs, and a choice is an index into its list of words. */
export interface Parameter {
    name: string;
    unit: "Duration" | "DurationRange" | "Count" | {
        Choice: string[];
    };
    default: [low: number, high: number];
    range: [least: number, most: number];
    about: string;
}
/** A protocol's declaration: its parameters, commands, bugs, checks and so on. */
export interface Declaration {
    name: string;
    title: string;
    nodes: [least: number, most: number];
    parameters: Parameter[];
    /** The commands that `tell` gives to a node. */
    orders: {
        name: string;
        arguments: string[];
        about: string;
    }[];
    bugs: {
        name: string;
        repair: string;
        about: string;
        source: string;
    }[];
    checks: {
        plain: string;
        formal: string;
    }[];
    events: {
        name: string;
        about: string;
        source: string;
    }[];
    operations: {
        name: string;
        arguments: string[];
        about: string;
    }[];
    /** The states that a node can be in, under the protocol's own names. */
    states: {
        name: string;
        family: string;
    }[];
}
export interface Description {
    title: string;
    protocol: {
        name: string;
        title: string;
        rack: string;
    };
    subtitle: string;
    seed: string;
    nodes: string[];
    /** The same nodes, under the names that the picture gives them. */
    display_names: string[];
    /** Whether the messages have bodies, as those of users' own programs and libraries do. */
    has_bodies: boolean;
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
    resolved: string;
    reason: string;
    violated: boolean;
    /** The real-world failure that the line models. Empty if the line is not a fault. */
    models: string;
    /** Why the protocol does not tolerate this fault. Empty if it does. */
    beyond: string;
}
export type CheckStatus = "holds" | "violated" | "unknown" | "not judged" | "not due";
export interface CheckView {
    plain: string;
    /** The name that the check had before it was renamed; missing if it never was. */
    former_name?: string | undefined;
    formal: string;
    /**
     * "holds" includes checks that are not judged, and "pending" means that a check is not due yet.
     */
    state: "holds" | "violated" | "unknown" | "pending";
    /** The verdict to show, which distinguishes those cases. The engine always sets it. */
    status?: CheckStatus;
    detail: string;
    expected: boolean;
    line?: number | undefined;
}
export interface Beat {
    time: number;
    /** Its line in the scenario, or 0 if the engine has narrated it from the run's events. */
    line: number;
    text: string;
    under: string;
    /** A question to ask before the run continues. May be empty. */
    question: string;
    answers: string[];
    /** The answer to an earlier question that the run has now confirmed. May be empty. */
    bears_out: string;
}
/** A goal that the user has to reach by adding lines to the scenario. */
export interface GoalView {
    text: string;
    line: number;
    /** When it was reached, in virtual µs. */
    reached?: number | undefined;
}
/** The result of grading a run against one task. */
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
    position: number;
    spoken: Beat[];
}
export interface ActionView {
    label: string;
    action: string;
    key: string;
    resolved: string;
}
/** A menu item. */
export interface Choice {
    /** The submenu that contains it. Empty at the top level. */
    group: string;
    label: string;
    /** The action that it adds, without a time. The page itself handles those that start with "!". */
    action: string;
    models: string;
    beyond: string;
}
/** A description of a fault, and of the real-world failure that it models. */
export interface AilNote {
    words: string;
    models: string;
    beyond: string;
}
/** A kind of fault that `chaos` can inject. */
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
    statement: string;
    /** The statement without the hint or the quotation from a log that it ends with. */
    summary?: string | undefined;
    /** Which rule of the protocol to look at. In a recording it is only part of `statement`. */
    hint?: string | undefined;
    cause: string;
    cause_time?: number | undefined;
    repair?: {
        bug: string;
        label: string;
    } | undefined;
    /** With users' own nodes: the scenario's line at which the program failed, or the event at which
     * an operation with an invalid result ended. */
    blame?: {
        line?: number;
        event?: number;
    } | undefined;
    expected: boolean;
}
/** The statistics of a test of users' own nodes. See `happens_before_maelstrom::Summary`. */
export interface Summary {
    operations: {
        started: number;
        ok: number;
        failed: number;
        unknown: number;
    };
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
export interface Picture {
    ring: {
        width: number;
        height: number;
    };
    rack: {
        width: number;
        height: number;
    };
    nodes: {
        name: string;
        x: number;
        y: number;
        r: number;
        server: boolean;
    }[];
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
        boxes?: {
            name: string;
            area: Area;
        }[];
        /** The area on which the lead figure currently focuses. */
        subject?: Area | undefined;
        /** Heartbeats and other routine messages are drawn. */
        shows_routine?: boolean;
        /** The nodes are at the starts of lanes, and cannot be moved. */
        is_space_time: boolean;
        /** The names of the figures that can be the lead figure, such as "merkle-tree". */
        figures?: string[];
        figure?: string | undefined;
    };
}
export interface Group {
    drawing: "ring" | "rack";
    key: string;
    svg: string;
    label: string;
}

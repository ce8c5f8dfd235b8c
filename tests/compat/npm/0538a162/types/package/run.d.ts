import type { CheckView, Diagnostic, Edit, Measurements, OperationView, Summary, Violation } from "../engine/published.js";
/** Why `advance` returned: it reached the time, the last event violated a check, the scenario
 * ended, or the run reached a limit, which `limit` then names. */
export type Stop = "reached" | "violated" | "ended" | "full";
/** What an event is, by its place in `picture::spacetime::Shape` of the core. */
declare const KINDS: readonly ["other", "step", "send", "receive", "lost", "timeout", "mark", "commit", "request", "answer", "give-up", "fault", "violated"];
/** What an event is: a message is sent, received or lost, a timer runs out, the protocol marks
 * something or decides it for good (`commit`), a client asks, is answered or gives up, a fault
 * strikes or ends, a check is violated; or else a step of a process, or anything `other`. */
export type EventKind = (typeof KINDS)[number];
/** Something that happened. */
export interface RunEvent {
    /** Its number in the run, from 0. */
    readonly id: number;
    /** Virtual µs. */
    readonly time: number;
    /** The node where it happened, or undefined for an event of the network. */
    readonly node: string | undefined;
    readonly kind: EventKind;
    /** The event that caused it, if there is one. */
    readonly cause: number | undefined;
    /** "n1 sends append #4 to n2 (term 1)" */
    readonly words: string;
}
/** The scenario is invalid, or an action is not possible. */
export declare class ScenarioError extends Error {
    readonly name = "ScenarioError";
    /** Every error, in the order of the scenario's lines. */
    readonly diagnostics: readonly Diagnostic[];
    /** The position of the first error, counted from 1. */
    readonly line: number;
    readonly column: number;
    constructor(diagnostics: readonly Diagnostic[]);
}
/** A scenario that is being run. */
export declare class Run {
    #private;
    private constructor();
    /** Creates a run at time 0, loading the engine if necessary. Rejects with a `ScenarioError` if the
     * scenario is invalid. */
    static from(text: string): Promise<Run>;
    /** The scenario, including the lines that `act` has added. */
    get text(): string;
    /** The current time in simulated µs. Every event at or before it has happened. */
    get time(): number;
    /** The time of the scenario's `end` line in simulated µs, if it has one. */
    get end(): number | undefined;
    /** Whether the run has reached its end. */
    get ended(): boolean;
    /** The limit that keeps the run from going on, such as "the limit of 2000000 events". */
    get limit(): string | undefined;
    /** A hash of the run so far, as 16 hex digits. It is the same on every platform. */
    get digest(): string;
    /** The names of the nodes: servers `n1`, `n2`, ..., then clients `c1`, .... */
    get nodes(): readonly string[];
    /** The current result of every check and expectation. */
    get verdicts(): readonly CheckView[];
    /** The first violation so far. */
    get violation(): Violation | undefined;
    /** With your own nodes, the test's figures so far: operations, messages and latencies. */
    get summary(): Summary | undefined;
    /** The last 200 client operations and their results. */
    get operations(): readonly OperationView[];
    /** What a system under load has measured so far, as in `happens-before run --json`. It is
     * undefined for a protocol that measures nothing. */
    get measurements(): Measurements | undefined;
    /** Runs up to a time, by default the scenario's end or else 10 s. It stops at a violation, and
     * continues when called again. */
    advance(until?: number): Stop;
    /** Steps one event forward. Returns false if no event is left. */
    step(): boolean;
    /** Steps one event back. Returns false at the start. */
    stepBack(): boolean;
    /** Goes forward or back to a time in simulated µs, without stopping at violations. */
    seek(time: number): void;
    /** Performs an action such as `crash leader` or `c1 put x 5` now, by adding a line to the
     * scenario. Throws a `ScenarioError` and changes nothing if the action is not possible. */
    act(action: string): Edit;
    /** Replaces the scenario and keeps the current time. Throws a `ScenarioError` and changes nothing
     * if the new scenario is invalid. */
    edit(text: string): void;
    /** Draws the current moment as SVG, as `happens-before render` does. */
    svg(view?: "stage" | "spacetime" | "sequence", theme?: "auto" | "light" | "dark"): string;
    /** A node's state as names and values, or undefined if there is no such node. */
    inspect(node: string): Readonly<Record<string, string>> | undefined;
    /** Iterates over the events so far, starting with event number `from`. */
    events(from?: number): Generator<RunEvent, void, undefined>;
    /** Frees the run's memory. The run cannot be used afterwards. */
    free(): void;
}
export {};

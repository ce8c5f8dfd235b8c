import type { CheckView, Diagnostic } from "./interface.js";
/** The run is ready. Sent again whenever a scenario is opened. */
export interface ReadyDetail {
    /** Virtual µs. */
    readonly time: number;
    /** 16 hex digits over all that has happened so far. */
    readonly digest: string;
}
/** Something that the run tells: a caption is spoken, or a node becomes something else. */
export interface EventDetail {
    /** Virtual µs. */
    readonly time: number;
    /** "n3 leads term 2." */
    readonly text: string;
}
/** A check stands otherwise than before. */
export interface VerdictDetail {
    /** Virtual µs. */
    readonly time: number;
    /** Its plain name: "One leader per term". */
    readonly check: string;
    /** The name that the check had before it was renamed; missing if it never was. */
    readonly former_name?: string | undefined;
    readonly state: CheckView["state"];
}
/** The run has come to its end. */
export interface EndDetail extends ReadyDetail {
}
/** Nothing can be played, or what was asked cannot be done. */
export interface ErrorDetail {
    readonly message: string;
    /** What is wrong with the text, and where. */
    readonly diagnostics: readonly Diagnostic[];
}
/** The events of a tag by their names. */
export interface Told {
    ready: ReadyDetail;
    event: EventDetail;
    verdict: VerdictDetail;
    end: EndDetail;
    error: ErrorDetail;
}
/** Sends an event of the tag. */
export type Tell = <K extends keyof Told>(name: K, detail: Told[K]) => void;

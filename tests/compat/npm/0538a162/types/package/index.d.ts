export { HappensBefore } from "../embed.js";
export type { HappensBeforeEventMap } from "../widget/element.js";
export type { EndDetail, ErrorDetail, EventDetail, ReadyDetail, VerdictDetail, } from "../engine/events.js";
export { Run, ScenarioError } from "./run.js";
export type { EventKind, RunEvent, Stop } from "./run.js";
export type { CheckStatus, CheckView, Diagnostic, Edit, Measure, Measurements, SampledMeasure, OperationView, Summary, Violation, } from "../engine/published.js";

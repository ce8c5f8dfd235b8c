// The texts of the space-time view.

import { counted } from "./counts.js";

export const givesUp = "gives up";
export const diagramHelpMouse =
  "Click an event to highlight what happened before it, and Shift-click another to compare the two. Drag to pan, and hold Ctrl while scrolling to zoom.";
export const cutInconsistent = ", inconsistent";
export const cutNumber = (number: number, suffix: string) => `cut ${number}${suffix}`;
export const downSince = (time: string) => `down since ${time}`;
export const diagramHelpTouch =
  "Tap an event to highlight what happened before it. Drag to pan and pinch to zoom.";
export const noStamps = "No timestamps";
export const lamportClocks = "Lamport clocks";
export const vectorClocks = "Vector clocks";
export const hybridClocks = "Hybrid clocks";
export const anEvent = "an event";
export const eventAt = (event: string, time: string) => `${event}, at ${time}.`;
export const stampIs = (stamp: string) => `Its timestamp is ${stamp}.`;
export const eventsOnNodes = (events: number, nodes: number) =>
  `${counted(events, "event", "events")} on ${counted(nodes, "node", "nodes")}`;
export const happenedBeforeIt = (events: string) => `${events} happened before it.`;
export const itHappenedBefore = (events: string) => `It happened before ${events}.`;
export const zoomInToSeeEach =
  "There are too many events to show individually. Zoom in to see them.";
export const onlyEventsFrom = (time: string) =>
  `This run is long, so only its events from ${time} on are shown. Use the timeline to see others.`;
export const recordingIsAbridged = "This recording of a long run leaves out most messages.";
export const spaceTimeDiagram = "Space-time diagram";
export const shownOfTheEvent = "Highlight the event's past or future";
export const past = "Past";
export const future = "Future";
export const whyItHappenedKey = "Explain why it happened (Y)";
export const moveRunToThisEvent = "Move the playhead to this event";
export const goThere = "Go there";
export const clear = "Clear";
export const stamps = "Timestamps";
export const zoomOutKey = "Zoom out (-)";
export const zoomInKey = "Zoom in (+)";
export const fitHelp = "Show the whole run so far (0)";
export const followHelp = "Keep the playhead in view";
export const follow = "Follow";
export const itsOperationHelp = "Show the client operation that led to this event";
export const itsOperation = "Show operation";
export const diagram = "diagram";
export const diagramKeys =
  "Enter selects the event at the playhead. The arrow keys then move along its lane and to its causes and effects, and Y explains why it happened. Press Enter again to highlight its future. Shift and Enter pins an event, to compare it with the next one that you select. With nothing selected, the arrow keys pan. Plus and minus zoom, and 0 shows the whole run.";

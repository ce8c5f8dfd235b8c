// The texts of the playback controls and the timeline's flags.

export const stepForward = "Step forward";
export const stepBack = "Step back";
export const quietHelp =
  "Only heartbeats and timers are due, so playback runs up to 20 times faster.";
export const timeControls = "Playback";
export const stepBackKey = "Step back (,)";
export const withSpaceKey = (action: string) => `${action} (Space)`;
export const stepForwardKey = "Step forward (.)";
export const clockHeld = "on hold";
export const quietStretch = "≫ idle";
export const pace = "Playback speed";
export const paceOf = (span: string) => `${span} per second`;
export const paceShort = (span: string) => `${span} per s`;
export const goToThisMoment = "Go to this moment";
export const flagMoves =
  "The left and right arrows move this action in time. Up and down go to another flag.";
export const escapeCancelsMove = (what: string) => `${what}. Press Escape to cancel.`;
export const enterConfirmsMove = (what: string) =>
  `${what}. Press Enter to confirm or Escape to cancel.`;
export const timedActions = "Timed actions";
export const moveItInTime = "Move in time";
export const earlierBy = (span: string) => `${span} earlier`;
export const laterBy = (span: string) => `${span} later`;
export const removeAction = "Remove this action";
export const violationFlag = "violation";
export const showFullTimeline = "Show the full timeline";
export const hideFullTimeline = "Hide the full timeline";

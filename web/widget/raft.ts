// Which engine a text needs, as far as a glance at it tells: a wrong guess costs a second fetch.

/** Whether a text plays Raft. */
export const RAFT = /^\s*protocol\s+raft\b/m;
/** What the small engine does not know of Raft. */
export const BEYOND =
  /with bug (?!forget-[tv]|vote)|^\s*(?:set (?!he|el|client-t|pre|che|no)|goal|chaos|band|order|timing|hold|delay)|[\dm]s (?:tell|disk|wipe|susp|slow|clog|drift|step|slew)/m;

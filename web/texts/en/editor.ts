// The texts of the scenario editor.

export const lastGoodRunOnStage = "The stage still shows the last version without errors.";
export const draftSetAside = "Your last edit has an error, so it was set aside.";
export const reopenDraft = "Reopen it";
export const discardDraft = "Discard it";
export const aboutButtonComment = '# button: "Crash the leader" crash leader';
export const aboutFigureComment = "chooses the lead figure";
export const aboutNameComment = "# name: n1 Orders database";
export const aboutPointComment = "highlights parts or nodes with this caption";

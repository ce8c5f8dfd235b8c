// The texts of the playlist editor and of a playlist's panel.

export const playlistTab = "Playlist";
export const playlistHeading = "Make a playlist";
export const playlistIntroduction =
  "Choose scenarios, put them in order and share them as one link. The link contains the whole playlist, so nothing is uploaded.";
export const untitledPlaylist = "Playlist";
export const playlistTitle = "Title";
export const playlistTitleExample = "Week 3: consensus";
export const playlistIsEmpty = "The playlist is empty. Search for a scenario to add.";
export const findScenarios = "Find scenarios to add";
export const addEditedHelp =
  "To add a scenario with your own changes, open it, edit it, and choose “Add to my playlist” in its Overview tab.";
export const add = "Add";
export const addNamed = (title: string) => `Add ${title}`;
export const moveUp = (title: string) => `Move ${title} up`;
export const moveDown = (title: string) => `Move ${title} down`;
export const removeNamed = (title: string) => `Remove ${title}`;
export const editedScenario = "Edited scenario";
export const missingScenario = (name: string) => `This site has no scenario called “${name}”.`;
export const playlistLink = "Link to the playlist";
export const copyLink = "Copy the link";
export const linkWasCopied = "The link is on the clipboard.";
export const linkNotCopied = "The browser did not allow copying. Select the link and copy it.";
export const playlistTooLong =
  "This playlist is too long for a link. Remove an edited scenario, since those make it longest.";
export const playlistDamaged = "This playlist's link is incomplete or has been changed.";
export const startPlaylist = "Start the playlist";
export const playlistPlace = (number: number, all: number) => `${number} of ${all}`;
export const projectorMode = "Projector mode";
export const editACopy = "Edit a copy";
export const replaceDraftQuestion = "Replace the playlist that you are making with this one?";

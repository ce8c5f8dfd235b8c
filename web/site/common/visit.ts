// What a lesson, a playlist or any other address hands to the player.

import type { Opening } from "../../engine/opening.js";
import type { Mode } from "../../player/controls/views.js";
import type { Guide } from "../../player/session/guide.js";

/** What the player shows for an address. */
export interface Visit {
  readonly guide: Guide;
  readonly scenario: string | File;
  readonly opening: Opening;
  /** The view to show it in, if not the one that is open. */
  readonly mode?: Mode | undefined;
  /** A message about what went wrong on the way. */
  readonly notice?: string;
  /** Called once the scenario has been opened. */
  readonly arrived?: () => void;
}

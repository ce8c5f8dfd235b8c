// The views of a run that are fetched when a tag asks for one.

import type { Session } from "../engine/session.js";
import type { Stage } from "../player/stage/stage.js";

/** What such a view sees of its player. */
export interface PaneHost {
  readonly root: ShadowRoot;
  readonly session: Session | undefined;
  readonly clock: Session["clock"] | undefined;
  readonly stage: Stage;
  seek(timeUs: number): void;
}

/** Such a view in its box. */
export interface Pane {
  /** Something has happened. */
  take(): void;
  /** Time for what need not be new in every frame. */
  look(): void;
  /** The clock has moved. */
  draw(): void;
  close(): void;
}

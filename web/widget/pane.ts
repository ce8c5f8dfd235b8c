// The interface of the views that are loaded on demand.

import type { Session } from "../engine/session.js";
import type { Stage } from "../player/stage/stage.js";

/** What a pane needs from its player. */
export interface PaneHost {
  readonly root: ShadowRoot;
  readonly session: Session | undefined;
  readonly clock: Session["clock"] | undefined;
  readonly stage: Stage;
  seek(timeUs: number): void;
}

/** A view that has been opened in a container. */
export interface Pane {
  /** Reads new events from the engine. */
  take(): void;
  /** Updates the parts that need not change on every frame. */
  look(): void;
  /** Redraws after the clock has moved. */
  draw(): void;
  close(): void;
}

// What the site's pages and its service worker say to each other.

/** Why a file could not be had: the server cannot be reached, or it no longer has this build's file. */
export type Miss = "network" | "gone";

/** Why saving has stopped. */
export type Problem = Miss | "quota";

export interface Status {
  /** The worker's build. A page of another build is out of date. */
  readonly build: string;
  readonly savedBytes: number;
  readonly totalBytes: number;
  /** The reader has asked to keep the whole site. */
  readonly keepsEverything: boolean;
  readonly isSaving: boolean;
  readonly problem: Problem | undefined;
}

export type ToWorker =
  /** Saves the files at these addresses, and whatever else should be saved and is not. */
  | {
      readonly kind: "keep";
      readonly build: string | undefined;
      readonly visited: readonly string[];
      readonly fetchesAhead: boolean;
    }
  | { readonly kind: "save-everything" | "remove" };

export type ToPage =
  | { readonly kind: "status"; readonly status: Status }
  /** A request of this page has failed. */
  | { readonly kind: "miss"; readonly miss: Miss; readonly address: string }
  /** The page answers with its build's id, on the message's port. */
  | { readonly kind: "which-build" };

// Chooses what the notice about updates and missing files says.

import * as texts from "../../texts/site.js";
import type { OfflineState } from "./offline.js";

export interface Words {
  readonly message: string;
  readonly button?: { readonly label: string; readonly action: "reload" | "look" };
}

export function noticeWords(
  state: Omit<OfflineState, "status" | "isUnavailable">,
): Words | undefined {
  const { isOutdated, isUpdating, miss, isBackOnline } = state;
  if (miss === "network") {
    const message = isBackOnline ? texts.backOnline : texts.notSavedForOffline;
    return { message, button: { label: texts.reload, action: "reload" } };
  }
  if (isOutdated) {
    const message = miss ? texts.updateNeeded : texts.updateReady;
    return { message, button: { label: texts.updateNow, action: "reload" } };
  }
  if (miss === undefined) return undefined;
  if (isUpdating) return { message: texts.fetchingUpdate };
  return { message: texts.noUpdateFound, button: { label: texts.lookAgain, action: "look" } };
}

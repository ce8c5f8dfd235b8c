// What a stopped engine leaves to tell, for the clipboard. Fetched when it is asked for.

import * as texts from "#texts";
import type { Host } from "../host.js";
import type { Session } from "../../engine/session.js";

export async function copyReport(host: Host, session: Session): Promise<void> {
  const report = [
    texts.reportHead,
    texts.reportError(session.stopped),
    texts.reportAt(Math.round(session.clock.now)),
    texts.reportBrowser(navigator.userAgent),
    texts.reportText,
    session.lastText,
  ].join("\n");
  try {
    await navigator.clipboard.writeText(report);
    host.say(texts.reportCopied);
  } catch {
    host.say(texts.notCopied);
  }
}

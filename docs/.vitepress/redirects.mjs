// Keeps the addresses of released pages whose contents have moved to the protocols' own pages.
import { writeFileSync } from "node:fs";
import { join } from "node:path";

const PROTOCOL_OF_PAGE = {
  gossip: "gossip",
  locks: "lock",
  ordering: "broadcast",
  registers: "abd",
  silence: "rpc",
  time: "ntp",
};

/** @param {string} folder The built site. */
export function writeRedirects(folder) {
  for (const [page, protocol] of Object.entries(PROTOCOL_OF_PAGE)) {
    const target = `protocols/${protocol}.html`;
    writeFileSync(
      join(folder, `${page}.html`),
      `<!doctype html><html lang="en"><title>Moved</title>
<meta http-equiv="refresh" content="0; url=${target}"><a href="${target}">This page has moved.</a></html>\n`,
    );
  }
}

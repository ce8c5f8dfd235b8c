// A static file server for the browser tests. It serves SITE_FOLDER (dist/ by default) at the path
// /some/where/ on port SITE_PORT, and prefers FILE.gz to FILE. It is not meant for the internet.
import { createServer } from "node:http";
import { join } from "node:path";
import sirv from "sirv";
import { CACHE_COOKIE } from "../lib/site-url.mjs";
import { ROOT } from "../lib/stages.mjs";

const PREFIX = "/some/where/";

// No extension is guessed, so that an address that needs a clever host fails here.
const serve = sirv(process.env["SITE_FOLDER"] ?? join(ROOT, "dist"), {
  dev: true,
  gzip: true,
  extensions: [],
  setHeaders(response, path) {
    // Static hosts send this too. A sandboxed frame has no origin of its own.
    response.setHeader("access-control-allow-origin", "*");
    // All else is `no-store`. Chromium may report such a stream as aborted after reading all of it.
    if (path.includes("/assets/") && response.req.headers.cookie?.includes(CACHE_COOKIE))
      response.setHeader("cache-control", "max-age=31536000, immutable");
  },
});

createServer((request, response) => {
  const [path = ""] = (request.url ?? "").split("?");
  const notFound = () => void response.writeHead(404).end("not found\n");
  request.url = path.slice(PREFIX.length - 1).replace(/\/$/, "/index.html");
  if (path.startsWith(PREFIX)) serve(request, response, notFound);
  else notFound();
}).listen(Number(process.env["SITE_PORT"] ?? 4173));

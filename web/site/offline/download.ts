// Downloads a file of one build, and refuses what the server sends in its place after a deployment.

import { isHashed, PAGE } from "./files.js";
import type { Miss } from "./messages.js";

export type Fetch = (address: string, options: { cache: RequestCache }) => Promise<Response>;

/** Some hosts, such as S3, answer 403 for a file that they do not have. */
const GONE = [403, 404, 410];

/** Resolves as soon as the response begins, so that a page can show an engine's progress. */
export async function download(
  fetch: Fetch,
  scope: string,
  path: string,
  build: string,
): Promise<Response | Miss> {
  const attempt = (address: string, cache: RequestCache): Promise<Response | Miss> =>
    fetch(address, { cache })
      .then((response) => checked(response, path, build))
      .catch(() => "network" as const);
  // A picture or `embed.js` does not say which build it is from, so the server has to confirm it.
  if (!isHashed(path) && !isHtml(path)) return attempt(scope + path, "no-cache");
  // What the page fetched before the worker had control is still in the browser's HTTP cache.
  const known = await attempt(path === PAGE ? scope : scope + path, "force-cache");
  return typeof known === "string" ? attempt(scope + path, "reload") : known;
}

const isHtml = (path: string): boolean => path.endsWith(".html");

async function checked(response: Response, path: string, build: string): Promise<Response | Miss> {
  if (!response.ok) return GONE.includes(response.status) ? "gone" : "network";
  // Hosts may add to a page, so it is known by the build's id and not by a hash. Some also answer
  // every unknown address with a page.
  const isOurs = isHtml(path)
    ? (await response.clone().text()).includes(build)
    : !response.headers.get("content-type")?.startsWith("text/html");
  if (!isOurs) return "gone";
  // A browser refuses a redirected response to a navigation.
  return response.redirected ? new Response(response.body, response) : response;
}

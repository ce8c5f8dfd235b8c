// Where `serve.mjs` has the built site. By chance, so that two checkouts can be tested at once, and
// below the ports that the system gives to outgoing connections. Child processes inherit it.
process.env["SITE_PORT"] ??= String(20_000 + Math.floor(Math.random() * 12_000));

/** The page, some folders deep as a stranger would host it. */
export const SITE = `http://localhost:${process.env["SITE_PORT"]}/some/where/`;

/** A browser that sends this cookie may cache the site's assets. Any other fetches them each time. */
export const CACHE_COOKIE = "may-cache";

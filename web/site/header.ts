// The site's header is static HTML. This marks the section that the address belongs to.

import type { Route } from "./routes.js";

export function markSection(route: Route): void {
  const header = document.querySelector<HTMLElement>(".site-head");
  if (header === null) return;
  // The check of a history has a header of its own.
  header.hidden = route.kind === "history";
  const section = route.kind === "page" ? route.name : route.kind === "lesson" ? "course" : "";
  for (const link of header.querySelectorAll<HTMLAnchorElement>("nav a")) {
    if (link.hash === `#${section}`) link.setAttribute("aria-current", "true");
    else link.removeAttribute("aria-current");
  }
}

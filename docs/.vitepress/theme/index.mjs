// The default theme with the playground's colours and fonts, and the player for live clusters.
import "@fontsource-variable/inter/wght.css";
import "@fontsource-variable/jetbrains-mono/wght.css";
import { withBase } from "vitepress";
import theme from "vitepress/theme-without-fonts";
import "./style.css";

/** Makes relative links absolute, because client-side navigation changes their base URL. */
function settleLinks() {
  for (const link of document.querySelectorAll("a[href], link[rel=icon]")) {
    const { origin, pathname, search, hash } = new URL(
      link.getAttribute("href") ?? "",
      document.baseURI,
    );
    if (origin === window.location.origin) link.setAttribute("href", pathname + search + hash);
  }
}

/** Loads the playground's player from the folder above the documentation. */
function loadPlayer() {
  const script = document.createElement("script");
  script.src = withBase("/../embed.js");
  document.head.append(script);
}

export default {
  extends: theme,
  enhanceApp() {
    if (import.meta.env.SSR) return;
    settleLinks();
    loadPlayer();
  },
};

// `embed.js`, the classic script that loads the player's module on other people's pages.
import { readFileSync } from "node:fs";

const SOURCE = new URL("../../web/embed-loader.js", import.meta.url);

/** @param {string} player The address of the player's module, relative to the loader. */
const loader = (player) => readFileSync(SOURCE, "utf8").replace("PLAYER_MODULE", player);

/** Serves `embed.js`, and writes it if the build has an entry named `player`.
 * @returns {import("vite").Plugin} */
export function loaderPlugin() {
  return {
    name: "embed-loader",
    configureServer(server) {
      server.middlewares.use("/embed.js", (_request, response) => {
        response.setHeader("content-type", "text/javascript").end(loader("embed.ts"));
      });
    },
    generateBundle(_options, bundle) {
      const player = Object.values(bundle).find(
        (chunk) => chunk.type === "chunk" && chunk.isEntry && chunk.name === "player",
      );
      if (!player) return;
      this.emitFile({ type: "asset", fileName: "embed.js", source: loader(player.fileName) });
    },
  };
}

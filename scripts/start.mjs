// `npm start`: sets up what is missing, builds the small engine and serves the page, printing its
// address. The other engines are built while the page is served.
// `--port 8000` chooses the port.
// `npm run start:protocol -- NAME` serves one protocol and compiles it again after each edit. It
// builds the other engines only if the page asks for them.
import { parseArgs } from "node:util";
import { FIRST_SCREEN, firstScreen } from "./build/steps.mjs";
import { protocolNamed } from "./lib/protocols.mjs";
import { commandLine, Failure, runStages } from "./lib/stages.mjs";
import { protocolIn } from "../web/shared/scenario-source.js";

const USAGE = "npm start [-- --port PORT], or npm run start:protocol -- NAME [--port PORT]";

const { port, protocol } = commandLine(USAGE, () => {
  const { values, positionals } = parseArgs({
    options: { port: { type: "string", default: "5173" }, protocol: { type: "boolean" } },
    allowPositionals: true,
    // Whatever else a command line has given so far is still ignored.
    strict: false,
  });
  if (!/^\d{1,5}$/.test(String(values.port))) throw new Failure("--port needs a number.");
  const [name] = positionals;
  if (values.protocol && name === undefined) throw new Failure("Name a protocol.");
  return {
    port: Number(values.port),
    protocol: values.protocol ? protocolNamed(name ?? "") : undefined,
  };
});

await runStages(firstScreen(protocol ? [protocol.name] : FIRST_SCREEN));

// These need the npm packages and the generated files.
const { createServer } = await import("vite");
const { Background } = await import("./serve/background.mjs");
const { buildingPlugin } = await import("./serve/building.mjs");
const { watchPlugin } = await import("./serve/watch.mjs");
const { readCatalogue } = await import("./lib/engine.mjs");

const background = new Background();
// The small engine may also have a protocol that this one is built on.
const scenario = readCatalogue().find(({ text }) => protocolIn(text) === protocol?.name);
const address = scenario ? `#${scenario.name}` : "";
const hasScreen =
  process.platform === "darwin" ||
  process.platform === "win32" ||
  Boolean(process.env["DISPLAY"] ?? process.env["WAYLAND_DISPLAY"]);
const server = await createServer({
  plugins: [buildingPlugin(background), watchPlugin(background, protocol)],
  server: {
    port,
    open: hasScreen && !process.env["CI"] && `/${address}`,
    // A file that the background build writes must not reload a page that is in use.
    watch: { ignored: ["**/web/generated/**"] },
  },
});
await server.listen();
console.log("\nHappens-Before is running at");
server.printUrls();
if (protocol) console.log(`\n  ${protocol.name}: ${server.resolvedUrls?.local[0]}${address}`);
server.bindCLIShortcuts({ print: true });
if (!protocol) background.start();

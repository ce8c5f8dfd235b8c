// `npm run test:protocol -- NAME`: compiles one protocol, and runs its own tests and its conformance
// tests. Further arguments, such as `--include-ignored` or `--nocapture`, go to the tests.
import { protocolNamed } from "./lib/protocols.mjs";
import { TOOLCHAIN } from "./lib/setup.mjs";
import { commandLine, Failure, runStages } from "./lib/stages.mjs";
import { protocolTests } from "./test/protocol-tests.mjs";

const [name, ...rest] = process.argv.slice(2);
const protocol = commandLine("npm run test:protocol -- NAME [OPTIONS OF THE TESTS]", () => {
  if (name === undefined) throw new Failure("Name a protocol.");
  return protocolNamed(name);
});
const tests = protocolTests([protocol], rest);
await runStages([
  TOOLCHAIN,
  { name: `build of ${protocol.name}`, run: tests.compile },
  { name: tests.name, run: tests.run },
]);

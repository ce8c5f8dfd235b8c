// `node scripts/build/protocol-list.mjs ENGINE`: writes web/generated/protocols.json, the playground's
// list of that engine's protocols.
import { writeFileSync } from "node:fs";
import { generated, loadBuild } from "../lib/builds.mjs";
import { CATALOGUE } from "../lib/engine.mjs";
import { protocolList } from "./playground.mjs";

const { Engine, declarations } = await loadBuild(process.argv[2] ?? "");
const list = protocolList(Engine, declarations(), CATALOGUE);
writeFileSync(generated("protocols.json"), JSON.stringify(list));

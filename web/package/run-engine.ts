// The engine behind `Run`. An edit may name any built-in protocol and cannot wait for a download, so
// `Run` uses the full engine for all of them.

import { exportsOf, runsProgram } from "../engine/builds.js";
import type { BuildName } from "../engine/builds.js";
import { edited, loadBuild } from "../engine/engine.js";
import type { Engine } from "../engine/interface.js";

export { summaryOf } from "../engine/builds.js";

const buildOf = (text: string): BuildName => (runsProgram(text) ? "nodes_engine" : "full_engine");

export async function load(text: string): Promise<void> {
  await Promise.all([loadBuild("full_engine"), loadBuild(buildOf(text))]);
}

export const create = (text: string): Engine => new (exportsOf(buildOf(text)).Engine)(text);

export const edit = (run: Engine, text: string): Engine => edited(run, text, create, buildOf);

// The dialog that partitions the network without dragging, for keyboards, screen readers and phones.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { readLine, wordsOf } from "../../../shared/scenario-line.js";
import { partitionAction, partitionedNodes } from "./partition.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { Actions } from "../../controls/actions.js";
import type { Pointer } from "./pointer.js";
import type { Shell } from "../../session/shell.js";
import type { Drawings } from "../../views/stage/drawings.js";
import type { Dialogs } from "../../controls/dialogs.js";

export interface PartitionFormDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly drawings: Drawings;
  readonly dialogs: Dialogs;
  readonly actions: Actions;
  readonly pointer: Pointer;
}

/** The list of nodes. Each server is on one of two sides; clients and services can also be left out
 * of the partition, and then reach both. */
export class PartitionForm {
  readonly #deps: PartitionFormDeps;
  #here = new Set<string>();
  /** The clients and services on the second side. Every server that is not on the first is there. */
  readonly #there = new Set<string>();

  /** Starts with the current partition, or else with the leader and one more server on one side. */
  constructor(deps: PartitionFormDeps) {
    this.#deps = deps;
    const servers = serversOf(deps.run);
    const parted = partitionedNodes(deps.drawings.stage);
    const actions = deps.run.view?.actions ?? [];
    const leader = actions.find(({ action }) => action.endsWith(" leader"))?.resolved ?? "";
    if (parted.length > 0) {
      this.#here = new Set(parted.filter((name) => servers.includes(name)));
      for (const group of lastPartition(deps.run)) {
        const server = group.find((name) => servers.includes(name));
        const side = server !== undefined && this.#here.has(server) ? this.#here : this.#there;
        for (const name of group) if (!servers.includes(name)) side.add(name);
      }
      return;
    }
    const first = servers.includes(leader) ? leader : (servers[0] ?? "");
    const at = servers.indexOf(first);
    const second = servers.length > 2 ? servers[(at + 1) % servers.length] : undefined;
    this.#here = new Set(second === undefined ? [first] : [first, second]);
  }

  template(): TemplateResult {
    const servers = serversOf(this.#deps.run);
    const nodes = this.#deps.run.view?.description.nodes ?? servers;
    const isServer = (name: string): boolean => servers.includes(name);
    const here = nodes.filter((name) => this.#here.has(name));
    const there = nodes.filter((it) => (isServer(it) ? !this.#here.has(it) : this.#there.has(it)));
    const possible = here.length > 0 && there.length > 0;
    const [first, second] = [here.filter(isServer).length, there.filter(isServer).length];
    const action = first <= second ? partitionAction(here, there) : partitionAction(there, here);
    const option = (name: string, label: string, isChosen: boolean, side?: Set<string>) => {
      const choose = (): void => {
        this.#here.delete(name);
        this.#there.delete(name);
        side?.add(name);
        this.#deps.shell.requestUpdate();
      };
      return html`<label
        ><input
          type="radio"
          name="side-${name}"
          .checked=${isChosen}
          @change=${choose}
        />${label}</label
      >`;
    };
    const drawInstead = (): void => {
      this.#deps.dialogs.close();
      this.#deps.pointer.arm();
    };
    return html`<div class="sides">
        ${nodes.map((name) => {
          const [isHere, isThere] = [here.includes(name), there.includes(name)];
          return html`<fieldset>
            <legend>${name}</legend>
            ${option(name, texts.sideA, isHere, this.#here)}
            ${option(name, texts.sideB, isThere, this.#there)}
            ${isServer(name) ? nothing : option(name, texts.reachesBothSides, !isHere && !isThere)}
          </fieldset>`;
        })}
      </div>
      <p class="mono would">${possible ? action : texts.allOnOneSide}</p>
      <div class="dialog-tools">
        <button
          class="button filled"
          ?disabled=${!possible}
          @click=${() => {
            this.#deps.dialogs.close();
            this.#deps.actions.perform(action);
          }}
        >
          ${texts.partitionCounts(first, servers.length, second)}
        </button>
        <button class="button" @click=${drawInstead}>${texts.drawTheLineInstead}</button>
      </div>`;
  }
}

/** The groups of the partition that was played last. The picture does not tell a client's side. */
function lastPartition({ view }: CurrentRun): string[][] {
  const source = view?.text.split("\n") ?? [];
  const played = (view?.lines ?? []).flatMap(({ state, at = 0 }, place) => {
    const [action, ...words] = wordsOf(readLine(source[place] ?? "").action);
    return state === "played" && action === "partition" ? { at, words } : [];
  });
  const words = played.toSorted((a, b) => a.at - b.at).at(-1)?.words ?? [];
  return words
    .join(" ")
    .split("|")
    .map((group) => group.split(" "));
}

/** The names of the servers, in order. */
function serversOf(run: CurrentRun): string[] {
  const description = run.view?.description;
  return description?.nodes.slice(0, description.servers) ?? [];
}

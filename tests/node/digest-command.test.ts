// `npm run -s digest -- FILE` prints the native digest of a scenario, or its errors.
import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

/** The script builds the engine first, and may have to wait for another build's lock. */
const BUILD_MS = 600_000;

const digest = (file: string) =>
  spawnSync(process.execPath, ["scripts/digest.mjs", file], { encoding: "utf8" });

test(
  "prints nothing but the digest",
  () => {
    const file = "core/crates/protocols/src/raft/scenarios/leader-dies.hb";
    const expected = /^# digest: ([0-9a-f]{16})/m.exec(readFileSync(file, "utf8"))?.[1];
    const { status, stdout, stderr } = digest(file);
    expect({ status, stdout, stderr }).toEqual({ status: 0, stdout: `${expected}\n`, stderr: "" });
  },
  BUILD_MS,
);

test(
  "reports the position of an error in the scenario",
  () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "digest-"));
    const file = join(folder.path, "wrong.hb");
    writeFileSync(file, "protocol raft\nnodes many\n");
    const { status, stdout, stderr } = digest(file);
    expect([status, stdout]).toEqual([3, ""]);
    expect(stderr).toContain(`${file}:2:7: `);
  },
  BUILD_MS,
);

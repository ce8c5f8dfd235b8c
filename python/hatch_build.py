"""Puts the native command, the player and the skill file into the wheel.

A release passes them in prebuilt. An install from git or from a clone builds them, which needs
rustup and Node.
"""

import filecmp
import os
import shutil
import subprocess
import sysconfig
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

LIBRARY = {"index.js", "markdown-it.js", "remark.js", "vitepress.js", "player", "inline", "types"}
"""The files of the npm package's `dist/` that are not part of the site."""


def build_npm_package(root: Path) -> Path:
    """Runs `npm run package`, and returns its folder."""
    npm = shutil.which("npm")
    if npm is None or shutil.which("rustup") is None:
        raise RuntimeError(
            "Building happens-before from its sources needs rustup and Node 20.19 or later. "
            "Install them, or install a wheel from a release."
        )
    subprocess.run([npm, "run", "package"], cwd=root, check=True)
    return root / "package"


def node_platform() -> str:
    """Node's name for this machine, which is also the name of the command's folder."""
    ask = ["node", "--print", "`${process.platform}-${process.arch}`"]
    return subprocess.run(ask, check=True, capture_output=True, text=True).stdout.strip()


class Hook(BuildHookInterface):  # type: ignore[type-arg]
    """Called by hatchling before it writes the wheel."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        prebuilt = os.environ.get("HAPPENS_BEFORE_PREBUILT")
        if prebuilt:
            package = Path(prebuilt).resolve()
            platform = os.environ["HAPPENS_BEFORE_PLATFORM"]
            tag = os.environ["HAPPENS_BEFORE_WHEEL_TAG"]
        else:
            package = build_npm_package(Path(self.root).parent)
            platform = node_platform()
            tag = sysconfig.get_platform().replace("-", "_").replace(".", "_")

        (command,) = (package / "bin" / platform).iterdir()
        included = build_data["force_include"]
        included[str(command)] = f"happens_before/{command.name}"
        included[str(package / "SKILL.md")] = "happens_before/SKILL.md"
        for path in (package / "dist").iterdir():
            if path.name not in LIBRARY:
                included[str(path)] = f"happens_before/player/{path.name}"
        self.add_player_alone(package / "dist", included)
        build_data["pure_python"] = False
        build_data["tag"] = f"py3-none-{tag}"

    def add_player_alone(self, dist: Path, included: dict[str, str]) -> None:
        """Adds the player without the playground.

        Files that the site has too, such as the engines, are only listed in `shared.txt`.
        """
        shared = []
        for path in sorted((dist / "player").rglob("*")):
            if not path.is_file():
                continue
            name = path.relative_to(dist / "player").as_posix()
            if (dist / name).is_file() and filecmp.cmp(path, dist / name, shallow=False):
                shared.append(name)
            else:
                included[str(path)] = f"happens_before/player_alone/{name}"
        self.scratch = tempfile.TemporaryDirectory()
        listing = Path(self.scratch.name) / "shared.txt"
        listing.write_text("\n".join(shared), encoding="utf-8")
        included[str(listing)] = "happens_before/shared.txt"

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        self.scratch.cleanup()

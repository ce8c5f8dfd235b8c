"""Puts the native command with its licence notices, the player and the skill file into the wheel.

A release passes them in prebuilt. An install from git or from a clone builds them, which needs
rustup and Node.
"""

import os
import shutil
import subprocess
import sysconfig
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

LIBRARY = {"index.js", "markdown-it.js", "remark.js", "vitepress.js", "inline", "types"}
"""The files of the npm package's `dist/` that are not part of the site."""


def build_npm_package(root: Path) -> Path:
    """Runs `npm run package`, and returns its folder."""
    npm = shutil.which("npm")
    if npm is None or shutil.which("rustup") is None:
        raise RuntimeError(
            "Building happens-before from its sources needs rustup and Node 26 or later. "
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

        included = build_data["force_include"]
        for path in (package / "bin" / platform).iterdir():
            included[str(path)] = f"happens_before/{path.name}"
        included[str(package / "SKILL.md")] = "happens_before/SKILL.md"
        for path in (package / "dist").iterdir():
            if path.name not in LIBRARY:
                included[str(path)] = f"happens_before/player/{path.name}"
        build_data["pure_python"] = False
        build_data["tag"] = f"py3-none-{tag}"

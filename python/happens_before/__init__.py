"""The native `happens-before` command and the player that this package carries."""

import os
import subprocess
import sys
from pathlib import Path

_HERE = Path(__file__).parent

PLAYER = _HERE / "player"
"""The built site: the playground, `embed.js` and everything that they load."""

COMMAND = _HERE / ("happens-before.exe" if os.name == "nt" else "happens-before")
"""The native command."""


def main() -> None:
    """Runs the command with this process's arguments, and tells it where the playground is."""
    os.environ.setdefault("HAPPENS_BEFORE_PLAYGROUND", str(PLAYER))
    arguments = [str(COMMAND), *sys.argv[1:]]
    if os.name != "nt":
        os.execv(COMMAND, arguments)
    # Windows cannot replace a process.
    try:
        sys.exit(subprocess.call(arguments))
    except KeyboardInterrupt:
        sys.exit(130)

"""An extension of Python-Markdown, and so of MkDocs: fenced `happens-before` blocks become live
runs, with a picture where no script runs.

    markdown_extensions:
      - happens_before:
          lab: https://example.org/happens-before/

The blocks are written by the command `happens-before`, which has to be installed: what a run looks
like is decided in one place.
"""

import re
import subprocess

from markdown import Extension
from markdown.preprocessors import Preprocessor

# Before whatever else reads fences (25), and after white space is mended (30), which would take the
# marks of the stash away.
PRIORITY = 27
FENCE = re.compile(r"(```|~~~)\s*happens-before\b")
BLOCK = re.compile(r"^([\s>*+.)\d-]*)(<div><happens-before.*</happens-before></div>)\s*$")


class HappensBefore(Extension):
    """The extension."""

    def __init__(self, **settings):
        self.config = {
            "command": ["happens-before", "The command, if it is not found by its name"],
            "lab": ["", "Address of a page of Happens-Before: every block gets a link to it"],
        }
        super().__init__(**settings)

    def extendMarkdown(self, md):
        """Called by Markdown."""
        md.preprocessors.register(Blocks(md, self.getConfigs()), "happens-before", PRIORITY)


class Blocks(Preprocessor):
    """Replaces the blocks of a page."""

    def __init__(self, md, settings):
        super().__init__(md)
        self.settings = settings

    def run(self, lines):
        """Called by Markdown with the lines of a page."""
        page = "\n".join(lines)
        if not FENCE.search(page):
            return lines
        return [self.kept(line) for line in self.embedded(page).split("\n")]

    def embedded(self, page):
        """The page as the command writes it."""
        command = self.settings["command"]
        call = [command, "embed", "--markdown", "--lab", self.settings["lab"], "-"]
        try:
            done = subprocess.run(call, input=page.encode(), capture_output=True, check=False)
        except OSError as error:
            raise RuntimeError(
                f"the command {command} cannot be started ({error}); it plays the happens-before "
                "blocks of this page"
            ) from error
        if done.returncode != 0:
            raise ValueError(done.stderr.decode())
        return done.stdout.decode()

    def kept(self, line):
        """Markdown leaves alone what lies in its stash."""
        found = BLOCK.match(line)
        return found[1] + self.md.htmlStash.store(found[2]) if found else line

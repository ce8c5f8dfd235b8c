"""Answers as Maelstrom's libraries do when a handler fails: with error 13 and the reason."""

import lib

for message, _body, _kind in lib.messages():
    lib.reply(message, type="error", code=13, text="KeyError: mesage")

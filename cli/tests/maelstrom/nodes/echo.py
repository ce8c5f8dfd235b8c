"""A correct echo."""

import lib

for message, body, _kind in lib.messages():
    lib.reply(message, echo=body["echo"])

"""A correct echo that cannot be started by itself, because it has no #! line."""

import lib

for message, body, _kind in lib.messages():
    lib.reply(message, echo=body["echo"])

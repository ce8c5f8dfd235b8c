"""A correct counter with one message for each add, so that the report shows the share of adds."""

import lib

total = 0
for message, body, kind in lib.messages():
    if kind == "add":
        total += body["delta"]
        lib.send(lib.me, type="note")
        lib.reply(message)
    elif kind == "read":
        lib.reply(message, value=total)

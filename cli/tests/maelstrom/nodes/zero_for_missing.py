"""Reads a missing key as 0, as a Go map does. It is otherwise serial."""

import lib

data: dict[int, int] = {}
for message, body, _kind in lib.messages():
    for step in body["txn"]:
        if step[0] == "r":
            step[2] = data.get(step[1], 0)
        else:
            data[step[1]] = step[2]
    lib.reply(message, txn=body["txn"])

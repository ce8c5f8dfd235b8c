"""A correct echo that needs 6 s between reading init and answering it. Maelstrom allows 10 s."""

import time

import lib

for message, body, _kind in lib.messages(before_init_ok=lambda: time.sleep(6)):
    lib.reply(message, echo=body["echo"])

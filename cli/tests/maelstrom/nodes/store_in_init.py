"""A correct echo that writes to lin-kv, and waits for the reply, before it answers init."""

import sys

import lib


def write() -> None:
    lib.send("lin-kv", type="write", key=lib.me, value=0)
    sys.stdin.readline()


for message, body, _kind in lib.messages(before_init_ok=write):
    lib.reply(message, echo=body["echo"])

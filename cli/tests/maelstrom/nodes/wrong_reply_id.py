"""Puts a counter of its own into in_reply_to."""

import lib

for count, (message, body, _kind) in enumerate(lib.messages(), 1000):
    lib.send(message["src"], type="echo_ok", in_reply_to=count, echo=body["echo"])

"""Flushes every reply, but does not end it with a line feed."""

import json
import sys

for line in sys.stdin:
    m = json.loads(line)
    body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
    sys.stdout.write(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}))
    sys.stdout.flush()

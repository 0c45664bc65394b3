#!/usr/bin/python3
"""Runs on each node in place of a network policy controller and a storage driver."""

import json
import subprocess
import sys
import threading
import time

from api import PATHS, call
from policies import ruleset
from volumes import provide

seen, changed = {}, threading.Event()


def follow(kind):
    """Keeps seen[kind] up to date. While the API server is unreachable, the last known state is kept."""
    while True:
        try:
            listed = json.load(call("GET", PATHS[kind]))
            seen[kind] = {thing["metadata"]["uid"]: thing for thing in listed["items"]}
            changed.set()
            for line in call("GET", f"{PATHS[kind]}?watch=1&timeoutSeconds=20&resourceVersion={listed['metadata']['resourceVersion']}"):
                event = json.loads(line)
                uid = event["object"]["metadata"]["uid"]
                if event["type"] == "DELETED":
                    del seen[kind][uid]
                else:
                    seen[kind][uid] = event["object"]
                changed.set()
        except Exception as e:
            print(kind, repr(e), file=sys.stderr, flush=True)
            time.sleep(1)


def items(kind):
    return list(seen[kind].values())


for kind in PATHS:
    threading.Thread(target=follow, args=[kind], daemon=True).start()
applied = None
while changed.wait():
    changed.clear()
    if len(seen) < len(PATHS):
        continue
    try:
        rules = ruleset(items("pods"), items("namespaces"), items("policies"))
        if rules != applied:
            subprocess.run(["nft", "-f", "-"], input=rules, text=True, check=True)
            applied = rules
        provide(items("claims"), items("volumes"))
    except Exception as e:
        print(repr(e), file=sys.stderr, flush=True)
        changed.set()
    time.sleep(0.2)

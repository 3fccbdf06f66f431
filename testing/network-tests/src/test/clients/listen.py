"""Prints the amounts of the payments that httpx-sse hears at a URL, up to the amount 3. It reconnects as its manual says."""

import os
import sys

import httpx
from httpx_sse import connect_sse

headers = {"X-Rensa-Api-Key": os.environ["KEY"]}
while True:
    try:
        with httpx.Client(timeout=None) as client, connect_sse(client, "GET", sys.argv[1], headers=headers) as source:
            for event in source.iter_sse():
                data, headers["Last-Event-ID"] = event.json(), event.id
                if event.event == "received":
                    print(data["amount"])
                    if data["amount"] == 3:
                        sys.exit()
    except (httpx.ReadError, httpx.RemoteProtocolError):
        pass

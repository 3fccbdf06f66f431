"""Puts a distance between the addresses 192.0.2.x of a new network namespace. It needs root.

A packet to 192.0.2.11 comes back after the delay as a packet from 192.0.2.11 to the namespace's own address. A server
that listens on 192.0.2.1 is therefore also a distant server at every other address. Unlike a relay, this delays TCP's
handshake too, and can drop it.

The argument is the delay of one way in microseconds. The lines "off ADDRESS" and "on ADDRESS" on the standard input
switch a machine's power. The program answers each line, and its own start, with "done".
"""

import fcntl
import os
import queue
import socket
import struct
import subprocess
import sys
import threading
import time

TUNSETIFF = 0x400454CA
IP_PACKETS_WITHOUT_PREFIX = 0x1001

delay_seconds: float = int(sys.argv[1]) / 1e6
link: int = os.open("/dev/net/tun", os.O_RDWR)
switched_off: set[str] = set()
on_the_way: queue.SimpleQueue[tuple[float, bytes]] = queue.SimpleQueue()


def take() -> None:
    while packet := os.read(link, 65536):
        if packet[0] >> 4 == 4 and socket.inet_ntoa(packet[16:20]) not in switched_off:
            on_the_way.put((time.monotonic() + delay_seconds, packet))


def deliver() -> None:
    """Swapping the two addresses keeps the checksums right."""
    while True:
        due, packet = on_the_way.get()
        time.sleep(max(0, due - time.monotonic()))
        os.write(link, packet[:12] + packet[16:20] + packet[12:16] + packet[20:])


fcntl.ioctl(link, TUNSETIFF, struct.pack("16sH", b"line", IP_PACKETS_WITHOUT_PREFIX))
for command in "link set lo up", "address add 192.0.2.1/24 dev line", "link set line mtu 9000 up":
    subprocess.run(["ip", *command.split()], check=True, env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin"})
for work in take, deliver:
    threading.Thread(target=work, daemon=True).start()
print("done", flush=True)
for line in sys.stdin:
    power, address = line.split()
    (switched_off.add if power == "off" else switched_off.discard)(address)
    print("done", flush=True)

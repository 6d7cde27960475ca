#!/usr/bin/env python3
"""Answers the verb `probe` of Convoy's provisioner protocol.

usage: probe.py [BACKEND] < request.json

It runs itself over ssh on the machines, which need Python 3. It logs in as the backend's site file says, unless
PROVISION_SSH replaces the ssh command.
Only a new machine gets a temporary listener and test data. A running server sees one connection without data.
"""

import json
import os
import re
import shlex
import socket
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

TIMEOUT_SECONDS = 5
MEASURE_SECONDS = 2
BLOCK = bytes(64 * 1024)


def listen(port: int) -> None:
    """Serves until standard input ends. If the port is in use, the server that has it answers instead."""
    try:
        both = socket.has_dualstack_ipv6()
        server = socket.create_server(
            ("", port), family=socket.AF_INET6 if both else socket.AF_INET, dualstack_ipv6=both
        )
    except OSError:
        print("in use", flush=True)
        return

    def accept() -> None:
        while True:
            threading.Thread(target=serve, args=(server.accept()[0],), daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()
    print("listening", flush=True)
    sys.stdin.read()


def serve(connection: socket.socket) -> None:
    with connection:
        while connection.recv(len(BLOCK)):
            pass
        connection.sendall(BLOCK)


def connect(host: str, port: int, seconds: float) -> dict:
    """Sends for that long, or nothing if it is negative. The listener's reply shows that everything has arrived."""
    try:
        connection = socket.create_connection((host, port), TIMEOUT_SECONDS)
    except OSError:
        return {"problem": "unreachableFrom"}
    with connection:
        if seconds < 0:
            return {}
        sent, start = 0, time.monotonic()
        try:
            while not sent or time.monotonic() < start + seconds:
                connection.sendall(BLOCK)
                sent += len(BLOCK)
            connection.shutdown(socket.SHUT_WR)
            if connection.makefile("rb").read() == BLOCK:
                return {"rate": sent / (time.monotonic() - start)}
        except OSError:
            pass
        return {"problem": "losesLargePacketsFrom"}


def read_ssh_options(host: str) -> list:
    here = Path(__file__).resolve().parent
    if sys.argv[1:] == ["ansible"]:
        pattern = r"""^(ansible_\w+): *["']?(.*?)["']? *(?: #.*)?$"""
        site = dict(re.findall(pattern, (here / "ansible/site.yml").read_text(), re.MULTILINE))
        flags = {"ansible_user": "-l", "ansible_port": "-p", "ansible_ssh_private_key_file": "-i"}
        options = [word for key, flag in flags.items() if key in site for word in (flag, site[key])]
        return options + shlex.split(site.get("ansible_ssh_common_args", ""))
    script = (
        """address=$2 software=; source "$1" >&2; for word in "${ssh_options[@]}"; do printf '%s\\0' "$word"; done"""
    )
    output = subprocess.check_output(["bash", "-c", script, "bash", here / "shell/site.sh", host], text=True)
    return output.split("\0")[:-1]


def remote(host: str, *arguments: object) -> list:
    ssh = shlex.split(os.environ.get("PROVISION_SSH", ""))
    ssh = ssh or ["ssh", "-o", "BatchMode=yes", "-o", f"ConnectTimeout={TIMEOUT_SECONDS}", *read_ssh_options(host)]
    return [*ssh, "--", host, shlex.join(["python3", "-c", Path(__file__).read_text(), *map(str, arguments)])]


def connect_from_all(request: dict, seconds: float) -> dict:
    def run(host: str) -> dict:
        command = remote(host, "connect", request["to"], request["port"], seconds)
        process = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, check=False)
        if process.returncode:
            sys.exit(f"The test could not be run on {host}.")
        return json.loads(process.stdout)

    with ThreadPoolExecutor(len(request["from"])) as pool:
        results = dict(zip(request["from"], pool.map(run, request["from"])))
    answer: dict = {
        problem: [host for host, result in results.items() if result.get("problem") == problem]
        for problem in ("unreachableFrom", "losesLargePacketsFrom")
    }
    if seconds > 0:
        answer["bytesPerSecond"] = round(sum(result.get("rate", 0) for result in results.values()))
    return answer


def probe(request: dict) -> dict:
    if not request["listen"]:
        return connect_from_all(request, -1)
    command = remote(request["to"], "listen", request["port"])
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as listener:
        state = listener.stdout.readline().strip()
        if not state:
            sys.exit(f"No listener could be started on {request['to']}.")
        return connect_from_all(request, -1 if state == "in use" else MEASURE_SECONDS if request["measure"] else 0)


if __name__ == "__main__":
    if sys.argv[1:2] == ["listen"]:
        listen(int(sys.argv[2]))
    elif sys.argv[1:2] == ["connect"]:
        print(json.dumps(connect(sys.argv[2], int(sys.argv[3]), float(sys.argv[4]))))
    else:
        print(json.dumps(probe(json.load(sys.stdin))))

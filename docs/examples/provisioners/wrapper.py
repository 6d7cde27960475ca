#!/usr/bin/env python3
"""Answers Convoy's provisioner protocol at once and runs the slow work in the background.

usage: wrapper.py BACKEND look|provide|stop|retire|seeds < order.json

BACKEND is a directory beside this file. Its program `run VERB` reads the order from standard input,
may take as long as it needs, must be safe to repeat, and exits with 0 when the work is done.

Each node has at most one job at a time, and one more for its seeds. A job's result is kept on disk, so the answers
survive a restart of Convoy.
The verb `probe` is passed on to probe.py.
"""

import fcntl
import hashlib
import json
import os
import re
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path
from urllib.parse import quote

HERE = Path(__file__).resolve().parent
STATE_DIR = Path(os.environ.get("PROVISION_STATE_DIR", HERE / "state")).resolve()
JOB_TIMEOUT_SECONDS = int(os.environ.get("PROVISION_JOB_TIMEOUT", "3600"))
PORT_TIMEOUT_SECONDS = int(os.environ.get("PROVISION_PORT_TIMEOUT", "600"))
CONNECT_TIMEOUT_SECONDS = 2
LOG_LINES = 12
OPEN, REFUSED, UNREACHABLE = "open", "refused", "unreachable"


class Node:
    """One node of an order, with the files that describe its last job."""

    def __init__(self, order, verb):
        self.order = order
        self.address = order.get("address")
        self.mark = order.get("mark")
        self.is_new = bool(order.get("files"))
        content = order["settings"] if verb == "seeds" else order.get("files")
        self.digest = hashlib.sha256(json.dumps(content, sort_keys=True).encode()).hexdigest()
        self.directory = STATE_DIR / quote(f"{order['cluster']}_{order['node']}", safe="")
        self.directory.mkdir(parents=True, exist_ok=True, mode=0o700)
        if verb == "seeds":
            # This job says nothing about the node's state, so it must not replace the record of the last one that does.
            self.directory /= "seeds"
            self.directory.mkdir(exist_ok=True)
        self.log = self.directory / "job.log"

    def last_job(self):
        """Returns the last job, or an empty dict. A job for the same name at another address was for another node."""
        try:
            job = json.loads((self.directory / "job.json").read_text())
        except FileNotFoundError:
            return {}
        return job if job["address"] == self.address else {}

    def save_job(self, job):
        draft = self.directory / "job.json.new"
        draft.write_text(json.dumps(job))
        draft.replace(self.directory / "job.json")

    def probe(self, ports):
        results = {probe_port(self.address, port) for port in ports}
        return OPEN if OPEN in results else REFUSED if REFUSED in results else UNREACHABLE

    def probe_service(self):
        """Probes the port that clients use, or else every listener. JMX opens long before a server is ready."""
        ports = {name: port for name, port in self.order["ports"].items() if name != "jmx"}
        client_port = ports.get("cql") or ports.get("client")
        return self.probe([client_port] if client_port else ports.values())

    def has_open_port(self):
        return self.probe(self.order["ports"].values()) == OPEN

    def answer(self, state, detail=""):
        return {"state": state, "address": self.address, "detail": detail}


def probe_port(address, port):
    try:
        socket.create_connection((address, port), CONNECT_TIMEOUT_SECONDS).close()
        return OPEN
    except ConnectionRefusedError:
        return REFUSED
    except OSError:
        return UNREACHABLE


def describe_failure(node, job):
    lines = [line for line in node.log.read_text(errors="replace").splitlines() if line.strip()]
    reason = job.get("error", "was interrupted")
    return f"'{job['verb']}' {reason}. The end of {node.log}:\n" + "\n".join(lines[-LOG_LINES:])[-3000:]


def look(node, job):
    """Only a finished `retire` makes a node absent, or that it is a new node for which no job has ever run."""
    if job and not job["succeeded"]:
        return node.answer("failed", describe_failure(node, job))
    if job.get("verb") == "seeds":
        return node.answer("present")
    if job.get("verb") == "retire":
        if node.has_open_port():
            return node.answer(
                "failed",
                f"The node was deleted, but a server runs at its address. If it is this node, remove {node.directory}.",
            )
        return node.answer("absent")
    service = node.probe_service()
    if service == OPEN:
        return node.answer("present")
    if node.is_new and not job:
        return node.answer("absent")
    if service == REFUSED or job.get("verb") == "stop":
        return {**node.answer("stopped"), "mark": job.get("mark")}
    return node.answer("failed", f"{node.address} is unreachable, so the node's state is unknown.")


def is_fulfilled(node, job, verb):
    """Tells whether the verb has nothing left to do."""
    if job and not job["succeeded"]:
        return False
    done = job.get("verb")
    if verb == "seeds":
        return job.get("digest") == node.digest
    if verb == "provide":
        # A running server that this provisioner has never touched keeps its configuration.
        has_files = not job or (done == "provide" and job["digest"] == node.digest)
        return has_files and node.probe_service() == OPEN
    return done == "retire" or (done == verb and node.mark in (None, job.get("mark")) and not node.has_open_port())


def decide(node, backend, verb):
    with open(node.directory / "call.lock", "w") as call_lock, open(node.directory / "job.lock", "w") as job_lock:
        fcntl.flock(call_lock, fcntl.LOCK_EX)
        try:
            fcntl.flock(job_lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return node.answer("underway", f"A job is running; its log is {node.log}")
        job = node.last_job()
        if verb == "look" or is_fulfilled(node, job, verb):
            return look(node, job)
        if job.get("verb") == verb and not job["succeeded"] and not job.get("reported"):
            # Convoy learns of each failure once. Its next call is the retry.
            node.save_job({**job, "reported": True})
            return node.answer("failed", describe_failure(node, job))
        start_job(node, backend, verb, call_lock)
        return node.answer("underway", f"Started '{verb}'; its log is {node.log}")


def start_job(node, backend, verb, call_lock):
    """Forks the job. It inherits the job lock and holds it until it ends, however it ends."""
    job = {"verb": verb, "address": node.address, "digest": node.digest, "mark": node.mark, "succeeded": False}
    with open(node.log, "w") as log:
        node.save_job(job)
        child = os.fork()
        if child:
            os.waitpid(child, 0)
            return
        try:
            os.setsid()
            call_lock.close()
            # Convoy would wait for a process that keeps its standard streams open.
            os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
            os.dup2(log.fileno(), 1)
            os.dup2(log.fileno(), 2)
            if not os.fork():
                error = run_backend(node, backend, verb) or await_ports(node, verb)
                node.save_job({**job, "error": error} if error else {**job, "succeeded": True})
        except Exception as error:  # noqa: BLE001 - The job's log is the only place where an operator can see it.
            print(repr(error), file=sys.stderr, flush=True)
        finally:
            os._exit(0)


def run_backend(node, backend, verb):
    """Returns what went wrong, or None."""
    environment = {**os.environ, "PROVISION_NODE_DIR": str(node.directory)}
    process = subprocess.Popen([backend, verb], stdin=subprocess.PIPE, env=environment, start_new_session=True)
    try:
        process.communicate(json.dumps(node.order).encode(), timeout=JOB_TIMEOUT_SECONDS)
    except subprocess.TimeoutExpired:
        os.killpg(process.pid, signal.SIGKILL)
        return f"did not end within {JOB_TIMEOUT_SECONDS} s"
    return f"ended with exit code {process.returncode}" if process.returncode else None


def await_ports(node, verb):
    """Returns what went wrong, or None. A service manager reports success before the server is ready or gone."""
    if verb == "seeds":
        return None
    deadline = time.monotonic() + PORT_TIMEOUT_SECONDS
    while node.probe_service() != OPEN if verb == "provide" else node.has_open_port():
        if time.monotonic() > deadline:
            problem = "does not accept clients" if verb == "provide" else "still has an open port"
            return f"ended, but after {PORT_TIMEOUT_SECONDS} s the node {problem}; see the server's own log"
        time.sleep(0.5)
    return None


def main():
    if sys.argv[2:] == ["probe"]:
        os.execv(sys.executable, [sys.executable, HERE / "probe.py", sys.argv[1]])
    if len(sys.argv) != 3 or sys.argv[2] not in ("look", "provide", "stop", "retire", "seeds"):
        sys.exit("usage: wrapper.py BACKEND look|provide|stop|retire|seeds < order.json")
    backend = HERE / sys.argv[1] / "run"
    if not os.access(backend, os.X_OK):
        sys.exit(f"{backend} is not an executable file")
    node = Node(json.load(sys.stdin), sys.argv[2])
    if re.fullmatch(r"[A-Za-z0-9:][A-Za-z0-9:._-]*", node.address or ""):
        answer = decide(node, backend, sys.argv[2])
    else:
        answer = node.answer("failed", f"Give {node.order['node']} an IP address or a host name in the inventory.")
    print(json.dumps(answer))


if __name__ == "__main__":
    main()

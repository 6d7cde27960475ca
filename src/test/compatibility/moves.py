"""Moves real clusters in the lab, and plays the operator who answers the runs' questions."""

import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import time
from functools import partial
from pathlib import Path

from server import HERE, Server, log, wait_until

# A fixture's run stays in the first step of these kinds that has stored something. Without a stop, it ends.
FIXTURE_STOPS = {
    "shop": {"prove-no-clients", "deliver-hints", "rebuild-pods", "rebuild-by-operator"},
    "ledger": {"decommission-node", "leave-datacenter"},
    "accounts": set(),
    "orders": {"rebuild-datacenter"},
    "clicks": {"fork-metadata"},
    "trips": {"await-quiet"},
    "payments": {"move-partitions"},
    "logs": {"await-quiet", "drain-topics"},
}
# From release 0.2.0 on, these steps store their observations in the run's notes and have no memory.
STEPS_WITH_NOTES = {"await-quiet", "drain-topics"}
QUESTIONS = {"gate", "point-of-no-return", "leave-clients", "await-writes"}
ENDED = {"SUCCEEDED", "ROLLED_BACK", "NEEDS_ATTENTION"}

# Keeps every version of every step's memory in a schema that is not dumped.
CAPTURE = """
create schema capture;
create table capture.memory (number serial, run uuid, step text, direction text, memory json);
create function capture.keep() returns trigger language plpgsql security definer as $$
begin
  insert into capture.memory (run, step, direction, memory) values (new.run, new.step, new.direction, new.memory);
  return null;
end $$;
create trigger capture after insert or update on step_memory for each row execute function capture.keep();
"""


class Labs(contextlib.ExitStack):
    """The processes that own the source clusters."""

    def __init__(self, build, work, clusters):
        super().__init__()
        self.work = work
        self.kubernetes = None
        plain = [cluster for cluster in clusters if cluster != "shop"]
        if plain:
            self.start([*build.tool("FixtureLab", work), work / "lab", *plain])
        if "shop" in clusters:
            # The lab grants Convoy the roles that it finds below the working directory.
            shutil.copytree(build.checkout / "k8s/rbac", work / "k8s/rbac", dirs_exist_ok=True)
            self.kubernetes = self.start([*build.tool("KubernetesFixtureLab", work), work / "kubernetes-lab"])

    def start(self, command):
        output = self.enter_context((self.work / "lab.log").open("a"))
        process = subprocess.Popen(command, cwd=self.work, stdin=subprocess.PIPE, stdout=output, stderr=output)
        self.callback(process.wait)
        self.callback(process.terminate)
        return process

    def is_ready(self, cluster):
        return (self.work / f"{cluster}.ready").exists()

    def kill(self, cluster):
        """Kills a cluster's nodes, so that its run keeps its step, its memory and its leases."""
        if cluster == "shop":
            self.kubernetes.terminate()
        for file in self.work.glob(f"lab/{cluster}/*/launches/*.pid"):
            with contextlib.suppress(OSError, ValueError):
                pid = int(file.read_text())
                if str(file.parents[1]) in Path(f"/proc/{pid}/cmdline").read_text():
                    os.kill(pid, signal.SIGKILL)


def prepare(server, build):
    """Imports the real clusters. The first call in a working directory also sets up the program."""
    is_first = not server.call("GET", "/clusters")["items"]
    if is_first and server.has_table("step_memory"):
        server.execute(CAPTURE)
    lines = (HERE / "clusters.yaml").read_text().splitlines(keepends=True)
    needs = re.compile(r"# needs (\w+)$")
    server.import_inventory(
        "".join(line for line in lines if not (found := needs.search(line)) or server.has_table(found[1]))
    )
    if "K8ssandraLab" in build.classes:
        server.import_inventory((HERE / "k8ssandra.yaml").read_text())
    if is_first:
        hook = {"url": "env:EVENTS_HOOK", "events": ["run.*"], "secret": "env:FIXTURE_HOOK_KEY"}
        server.add_to_program(limits={"clusters": 30}, hooks=[hook])


class Operator:
    """Follows the runs of some clusters and answers their questions."""

    def __init__(self, server):
        self.server = server
        self.steps = {}
        self.seen = {}
        self.answered = set()
        self.memory = (
            "exists (select from step_memory m where (m.run, m.step) = (a.run, a.step))"
            if server.has_table("step_memory")
            # The first release has it in the attempt. Only the ranges that a rebuild has finished outlast an upgrade.
            else "a.memory <> '{}' and (a.step not like '%-rebuild-%' or a.memory like '%done|%')"
        )

    def poll(self):
        """Returns the runs by cluster, each with the kind of its step."""
        runs = self.server.query(
            f"select r.id, r.cluster, r.state, r.reason, r.step as position, a.step, {self.memory} as remembers,"
            " a.progress is not null as polled from run r left join step_attempt a on a.run = r.id and a.result is null"
        )
        for run in runs:
            if run["id"] not in self.steps:
                self.steps[run["id"]] = self.server.call("GET", f"/runs/{run['id']}")["steps"]
            steps = self.steps[run["id"]]
            step = steps[-1 if run["state"] == "SUCCEEDED" else run["position"]]
            has_stored = run["remembers"] or (step["kind"] in STEPS_WITH_NOTES and run["polled"])
            run.update(kind=step["kind"], remembers=has_stored and run["step"] == step["id"], step=step["id"])
            # A line for each step, and for each half minute in it.
            if self.seen.get(run["id"]) != (seen := (run["step"], run["state"] in ENDED or time.time() // 30)):
                self.seen[run["id"]] = seen
                log(f"{run['cluster']}: {run['step']} {run['state']} {run['reason']}")
        return {run["cluster"]: run for run in runs}

    def answer(self, run):
        # The only node of a new datacenter cannot become its own seed without a restart.
        is_question = run["kind"] in QUESTIONS or "no seed that stays" in run["reason"]
        if is_question and run["polled"] and (run["id"], run["step"]) not in self.answered:
            path = f"/api/v1/runs/{run['id']}/steps/{run['step']}/confirmation"
            if self.server.send("POST", path, {"comment": "confirmed"}).status < 400:
                self.answered.add((run["id"], run["step"]))

    def report(self, clusters):
        for cluster in clusters:
            run = self.server.run_of(cluster) or {"steps": []}
            steps = [step for step in run["steps"] if step["status"] not in ("DONE", "PENDING")]
            log(f"{cluster} has not arrived: {run.get('state')} {run.get('reason')} {steps[:1]}")


def drive(operator, clusters, deadline, start, has_arrived):
    """Starts the runs and drives them until each has arrived or ended. Returns the clusters whose runs did not arrive."""
    moving, failed = set(clusters), set()
    for cluster in clusters:
        start(cluster)
    while moving and time.monotonic() < deadline:
        for cluster, run in operator.poll().items():
            if cluster not in moving:
                continue
            if has_arrived(run):
                log(f"{cluster} has arrived at {run['step']}")
                moving.remove(cluster)
            elif run["state"] in ENDED:
                moving.remove(cluster)
                failed.add(cluster)
            else:
                operator.answer(run)
        time.sleep(0.2)
    missing = sorted(moving | failed)
    operator.report(missing)
    return missing


def approve_all(labs, server, clusters):
    """Plans every cluster before any run starts, because a run could pass its stop while another cluster is planned."""
    for cluster in clusters:
        wait_until(cluster, partial(labs.is_ready, cluster), 600)
        # A permit is granted only while the cluster's nodes answer.
        permits = f"/api/v1/clusters/{cluster}/schema-permits"
        server.send("POST", permits, {"ttl": "PT10S", "purpose": "drop old tables"})
        server.approve(cluster)


def start_move(server, cluster):
    server.start_wave(cluster, [cluster])


def start_repair(server, cluster):
    """Starts the repair of a moved cluster, and waits until it has stored its progress."""
    if server.has_table("aftercare_item"):
        wait_until("aftercare", lambda: server.query("select from aftercare_item where id = 'repair'"))
        server.call("POST", f"/clusters/{cluster}/aftercare/repair/start", {})
        progress = "select from aftercare_item where id = 'repair' and (memory is not null or state = 'DONE')"
        wait_until("the repair", lambda: server.query(progress), 300)


def move(build, work, clusters, seconds):
    """Leaves a run in flight for each cluster, and returns the clusters whose runs did not reach their stops."""
    deadline = time.monotonic() + seconds
    with Labs(build, work, clusters) as labs, Server(build, work, "lab") as server:
        prepare(server, build)
        approve_all(labs, server, clusters)

        def has_arrived(run):
            arrived = run["kind"] in FIXTURE_STOPS[run["cluster"]] and run["remembers"]
            # Throttles are set in a later poll.
            leases = {"orders": "cassandra_lease", "payments": "kafka_throttle"}.get(run["cluster"])
            if arrived and leases and server.has_table(leases):
                arrived = bool(server.query(f"select from {leases}"))
            if run["state"] == "SUCCEEDED" and not FIXTURE_STOPS[run["cluster"]]:
                arrived = True
                start_repair(server, run["cluster"])
            if arrived or run["state"] in ENDED:
                labs.kill(run["cluster"])
            return arrived

        return drive(Operator(server), clusters, deadline, partial(start_move, server), has_arrived)


# The steps in which the older build leaves each run. For the other clusters it only approves the plans.
UPGRADE_STOPS = {
    "orders": "rebuild-datacenter",
    "ledger": "verify-datacenter",
    "clicks": "move-partitions",
    "trips": "await-quiet",
    "logs": "await-quiet",
}

# Orders of earlier releases left these to the machine image, which the source's nodes were made from too.
KAFKA_IMAGE = {
    "auto.create.topics.enable": "false",
    "group.initial.rebalance.delay.ms": "0",
    "offsets.topic.num.partitions": "1",
    "offsets.topic.replication.factor": "1",
    "transaction.state.log.num.partitions": "1",
    "transaction.state.log.replication.factor": "1",
    "transaction.state.log.min.isr": "1",
    "jmx.port": "7199",
}


def upgrade(older, newer, work, clusters, seconds):
    """Starts runs with one build and finishes them with another. Returns the clusters whose runs did not succeed."""
    deadline = time.monotonic() + seconds
    with Labs(older, work, clusters) as labs:
        with Server(older, work, "lab") as server:
            prepare(server, older)
            approve_all(labs, server, clusters)

            def pause_at_stop(run):
                is_there = run["kind"] == UPGRADE_STOPS[run["cluster"]] and run["remembers"]
                return is_there and server.send("POST", f"/api/v1/runs/{run['id']}/pause", {}).status < 400

            operator = Operator(server)
            started = [cluster for cluster in clusters if cluster in UPGRADE_STOPS]
            left_out = drive(operator, started, deadline, partial(start_move, server), pause_at_stop)
            moving = [cluster for cluster in clusters if cluster not in left_out]
            paused = {*started} - {*left_out}
            wait_until("the pauses", lambda: all(operator.poll()[name]["state"] == "PAUSED" for name in paused))
            runs = operator.poll()
            for name in sorted(paused):
                if runs[name]["kind"] != UPGRADE_STOPS[name]:
                    log(f"{name} has passed its stop before the pause")
                    left_out.append(name)
        for cluster in {*clusters} - {"orders", "ledger", "accounts", "shop"}:
            (work / f"lab/{cluster}.image.json").write_text(json.dumps({"settings": KAFKA_IMAGE}))
        log(f"Upgrading to {newer.checkout}")
        with Server(newer, work, "lab") as server:

            def resume(cluster):
                if cluster in runs:
                    server.call("POST", f"/runs/{runs[cluster]['id']}/resume", {})
                else:
                    start_move(server, cluster)

            unfinished = drive(Operator(server), moving, deadline, resume, lambda run: run["state"] == "SUCCEEDED")
            verification = server.call("GET", "/audit/verification")
            log(f"Audit record: {verification}")
            return left_out + unfinished if verification["intact"] else clusters

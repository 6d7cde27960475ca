#!/usr/bin/env python3
"""verify_snapshot.py SITE

A backup check for Convoy. It snapshots the cluster's first node, restores the snapshot to a scratch node on this machine, and
compares row digests. Convoy passes the cluster as JSON on standard input and keeps the output as evidence.

SITE is the script that reaches your nodes; see site.sh. BACKUP_CQL holds user:password of a role that can read all tables.
Clients may keep writing: only rows that are equal before the snapshot and after the restore are expected in the snapshot.
"""

import hashlib
import json
import os
import shutil
import signal
import subprocess
import sys
import tarfile
import tempfile
import time
from pathlib import Path, PurePosixPath

from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import EXEC_PROFILE_DEFAULT, Cluster, ExecutionProfile, NoHostAvailable
from cassandra.metadata import Murmur3Token, protect_name
from cassandra.policies import WhiteListRoundRobinPolicy

SITE = sys.argv[1]
ROWS_PER_TABLE = int(os.environ.get("BACKUP_ROWS_PER_TABLE", "100000"))
SCRATCH_ADDRESS = os.environ.get("BACKUP_SCRATCH_ADDRESS", "127.0.0.9")
SCRATCH_START_SECONDS = 600
SCRATCH_SETTINGS = """
cluster_name: scratch
num_tokens: 1
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
listen_address: {address}
rpc_address: {address}
seed_provider: [{{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{{seeds: "{address}"}}]}}]
data_file_directories: [{directory}/data]
commitlog_directory: {directory}/commitlog
hints_directory: {directory}/hints
saved_caches_directory: {directory}/saved_caches
cdc_raw_directory: {directory}/cdc_raw
"""


def call_site(*arguments):
    subprocess.run([SITE, *map(str, arguments)], check=True, stdout=sys.stderr)


def connect(address, port, consistency, login=None):
    profile = ExecutionProfile(
        load_balancing_policy=WhiteListRoundRobinPolicy([address]), consistency_level=consistency, request_timeout=120
    )
    return Cluster(
        [address],
        port=port,
        auth_provider=PlainTextAuthProvider(*login.split(":", 1)) if login else None,
        execution_profiles={EXEC_PROFILE_DEFAULT: profile},
        protocol_version=4,
        connect_timeout=30,
        control_connection_timeout=30,
    ).connect()


def read_digests(session, table, last_token=None):
    """Returns the (token, digest) pairs of the table's first rows in token order, or of all rows up to a token."""
    token = "token({})".format(", ".join(protect_name(column.name) for column in table.partition_key))
    columns = ", ".join(protect_name(name) for name in sorted(table.columns))
    bound = f"LIMIT {ROWS_PER_TABLE}" if last_token is None else f"WHERE {token} <= {last_token}"
    rows = session.execute(
        f"SELECT {token}, {columns} FROM {protect_name(table.keyspace_name)}.{protect_name(table.name)} {bound}"
    )
    return {(row[0], hashlib.sha256(repr(tuple(row)).encode()).digest()) for row in rows}


def fetch_snapshot(address, directory):
    """Copies a new snapshot into a data directory. It leaves out the keyspace 'system', which names the cluster's nodes."""
    tag = f"convoy-check-{int(time.time())}"
    size = 0
    copies = {}
    try:
        call_site("nodetool", address, "snapshot", "-t", tag)
        with subprocess.Popen([SITE, "fetch", address, tag], stdout=subprocess.PIPE) as fetch:
            with tarfile.open(fileobj=fetch.stdout, mode="r|") as archive:
                for member in archive:
                    parts = PurePosixPath(member.name).parts
                    if (
                        not (member.isfile() or member.islnk())
                        or ".." in parts
                        or member.name.endswith((".json", ".cql"))
                    ):
                        continue
                    at = parts.index(tag)
                    keyspace, table = parts[at - 3 : at - 1]
                    if keyspace != "system":
                        target = directory.joinpath(keyspace, table, *parts[at + 1 :])
                        target.parent.mkdir(parents=True, exist_ok=True)
                        # Tables can share files through hard links, and tar stores such a file only once.
                        source = copies[member.linkname].open("rb") if member.islnk() else archive.extractfile(member)
                        with source, target.open("wb") as file:
                            shutil.copyfileobj(source, file)
                        copies[member.name] = target
                        size += target.stat().st_size
            fetch.stdout.read()
        if fetch.returncode != 0:
            sys.exit(f"The snapshot {tag} could not be fetched from {address}.")
    finally:
        call_site("nodetool", address, "clearsnapshot", "-t", tag)
    print(f"Fetched the snapshot {tag} of {address}: {size} bytes", flush=True)


def start_scratch(directory, datacenter):
    (directory / "conf").mkdir()
    (directory / "conf/cassandra.yaml").write_text(
        SCRATCH_SETTINGS.format(address=SCRATCH_ADDRESS, directory=directory)
    )
    (directory / "conf/cassandra-rackdc.properties").write_text(f"dc={datacenter}\nrack=scratch\n")
    call_site("start", directory)
    deadline = time.monotonic() + SCRATCH_START_SECONDS
    while time.monotonic() < deadline:
        call_site("check", directory)
        try:
            return connect(SCRATCH_ADDRESS, 9042, ConsistencyLevel.ONE)
        except NoHostAvailable:
            time.sleep(1)
    sys.exit(f"The scratch node did not start within {SCRATCH_START_SECONDS} s.")


def compare(live, scratch, table, before):
    """Prints the result for one table, and returns the numbers of compared and of missing rows."""
    last_token = max((token for token, _ in before), default=None)
    restored = read_digests(scratch, table, last_token)
    expected = before & read_digests(live, table, last_token)
    missing = len(expected - restored)
    if missing:
        print(
            f"{table.keyspace_name}.{table.name}: {missing} of {len(expected)} rows are missing or differ", flush=True
        )
    return len(expected), missing


def main():
    # Convoy sends SIGTERM when the check is paused. Exiting normally stops the scratch node.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("The check was terminated."))
    address, port = json.load(sys.stdin)["contactPoints"][0].rsplit(":", 1)
    # A read from all replicas also repairs this node's copy of the rows that it returns.
    live = connect(address, int(port), ConsistencyLevel.ALL, os.environ.get("BACKUP_CQL"))
    metadata = live.cluster.metadata
    node = live.cluster.get_control_connection_host()
    tables = {}
    for keyspace in metadata.keyspaces.values():
        if keyspace.name != "system" and not keyspace.name.startswith("system_"):
            for table in keyspace.tables.values():
                rows = read_digests(live, table)
                own = {
                    row for row in rows if node in metadata.token_map.get_replicas(keyspace.name, Murmur3Token(row[0]))
                }
                if own:
                    tables[table] = own
    with tempfile.TemporaryDirectory(prefix="convoy-scratch-") as name:
        directory = Path(name)
        fetch_snapshot(address, directory / "data")
        try:
            scratch = start_scratch(directory, node.datacenter)
            results = [compare(live, scratch, table, before) for table, before in tables.items()]
            scratch.cluster.shutdown()
        finally:
            call_site("stop", directory)
    live.cluster.shutdown()
    compared, missing = sum(result[0] for result in results), sum(result[1] for result in results)
    print(
        f"Restored it to a scratch node: {compared - missing} of {compared} rows in {len(tables)} tables have equal digests"
    )
    print(f"Not compared: other nodes, rows that changed meanwhile, and rows after a table's first {ROWS_PER_TABLE}")
    if missing or not compared:
        sys.exit("The restored rows differ." if missing else "No row could be compared.")


if __name__ == "__main__":
    main()

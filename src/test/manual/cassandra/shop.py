#!/usr/bin/python3
"""The application's side of the cluster, with the DataStax Python driver.

shop.py create ADDRESS DATACENTER          creates the schema, the roles and the rows from before the move
shop.py write ADDRESS DATACENTER LEDGER    writes and reads until SIGTERM, and appends each acknowledged id to LEDGER
shop.py dump ADDRESS DATACENTER [LEVEL]    prints every row, read through that one node
shop.py recovered ADDRESS DATACENTER       creates the table shop.orders_old if it is missing, and prints its rows
shop.py job ADDRESS DATACENTER             connects briefly and sends one write to shop.carts through that one node
shop.py archive ADDRESS DATACENTER         creates the table shop.archive with the columns of shop.orders
shop.py fill ADDRESS DATACENTER TABLE MIB  creates a table with that much random data
shop.py rotate ADDRESS DATACENTER          as the application, replaces the table of the day and truncates shop.carts
shop.py let-rotate ADDRESS DATACENTER      grants the application the permissions for that
shop.py dismiss ADDRESS DATACENTER         drops Convoy's superuser
shop.py tokens ADDRESS DATACENTER          prints how many tokens the node has
shop.py login ADDRESS DATACENTER [ROLE]    reads a row as the role, or without a login
"""

import os
import signal
import sys
import threading
import time
import uuid

from cassandra import ConsistencyLevel, Timeout, Unauthorized
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import EXEC_PROFILE_DEFAULT, Cluster, ExecutionProfile, NoHostAvailable, ResultSet, Session
from cassandra.policies import DCAwareRoundRobinPolicy, TokenAwarePolicy, WhiteListRoundRobinPolicy
from cassandra.query import PreparedStatement

PASSWORDS = {"cassandra": "cassandra", "admin": "admin-secret", "shop": "shop-secret", "billing": "billing-secret"}
INSERT = "INSERT INTO shop.orders (id, item) VALUES (?, ?)"
OLD_ROWS = 500
SPARE_TABLES = 10
ATTEMPTS = 5


def connect(address, role, policy, level=ConsistencyLevel.LOCAL_QUORUM):
    profile = ExecutionProfile(load_balancing_policy=policy, consistency_level=level, request_timeout=30)
    login = PlainTextAuthProvider(role, PASSWORDS[role]) if role else None
    cluster = Cluster(
        [address],
        auth_provider=login,
        execution_profiles={EXEC_PROFILE_DEFAULT: profile},
        protocol_version=4,
        connect_timeout=30,
        control_connection_timeout=30,
    )
    return cluster.connect()


def execute_patiently(session: Session, statement: PreparedStatement, values: tuple[str, ...]) -> ResultSet:
    """Repeats a request that the server timed out, because a busy machine can stall a replica for seconds."""
    for _ in range(ATTEMPTS - 1):
        try:
            return session.execute(statement, values)
        except Timeout as error:
            print("REPEATED", repr(error), flush=True)
    return session.execute(statement, values)


def local_policy(datacenter):
    return TokenAwarePolicy(DCAwareRoundRobinPolicy(local_dc=datacenter))


def await_ring(address):
    """Waits until the node admits the default role and knows the tokens of its peers, and returns their addresses."""
    deadline = time.monotonic() + 120
    while time.monotonic() < deadline:
        try:
            session = connect(address, "cassandra", WhiteListRoundRobinPolicy([address]))
            peers = list(session.execute("SELECT peer, tokens FROM system.peers"))
            session.cluster.shutdown()
            if peers and all(peer.tokens for peer in peers):
                return [peer.peer for peer in peers]
        except (NoHostAvailable, Unauthorized) as error:
            print("Not ready:", error, file=sys.stderr)
        time.sleep(0.5)
    sys.exit(f"{address} has not formed a ring.")


def create(address, datacenter):
    for peer in await_ring(address):
        await_ring(peer)
    session = connect(address, "cassandra", local_policy(datacenter))
    replication = f"{{'class': 'NetworkTopologyStrategy', '{datacenter}': 2}}"
    local_access = f"ACCESS TO DATACENTERS {{'{datacenter}'}}"
    for statement in (
        f"CREATE KEYSPACE shop WITH replication = {replication}",
        "CREATE TABLE shop.orders (id text PRIMARY KEY, item text)",
        "CREATE TABLE shop.carts (id text PRIMARY KEY)",
        f"CREATE ROLE admin WITH LOGIN = true AND SUPERUSER = true AND PASSWORD = '{PASSWORDS['admin']}'",
        f"CREATE ROLE shop WITH LOGIN = true AND PASSWORD = '{PASSWORDS['shop']}'",
        f"CREATE ROLE billing WITH LOGIN = true AND PASSWORD = '{PASSWORDS['billing']}' AND {local_access}",
        "GRANT SELECT ON KEYSPACE shop TO shop",
        "GRANT MODIFY ON KEYSPACE shop TO shop",
        "GRANT SELECT ON KEYSPACE shop TO billing",
    ):
        session.execute(statement)
    insert = session.prepare(INSERT)
    for key in (f"old-{number}" for number in range(OLD_ROWS)):
        execute_patiently(session, insert, (key, f"item of {key}"))
        print(key)


def write(address, datacenter, ledger_path):
    stopping = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    session = connect(address, "shop", local_policy(datacenter))
    insert = session.prepare(INSERT)
    select = session.prepare("SELECT item FROM shop.orders WHERE id = ?")
    with open(ledger_path, "a", buffering=1) as ledger:
        while not stopping.wait(0.5):
            key = f"python-{uuid.uuid4()}"
            old_key = f"old-{uuid.uuid4().int % OLD_ROWS}"
            try:
                execute_patiently(session, insert, (key, f"item of {key}"))
                print(key, file=ledger)
                if execute_patiently(session, select, (old_key,)).one() is None:
                    print("MISSING", old_key, flush=True)
            except Exception as error:  # noqa: BLE001 - The test judges every kind of failure.
                print("FAILED", repr(error), flush=True)
    session.cluster.shutdown()


def dump(address, _datacenter, level="LOCAL_ONE"):
    session = connect(address, "shop", WhiteListRoundRobinPolicy([address]), ConsistencyLevel.name_to_value[level])
    for row in session.execute("SELECT id, item FROM shop.orders"):
        print(f"{row.id}={row.item}")


def recovered(address, datacenter):
    session = connect(address, "admin", local_policy(datacenter))
    session.execute("CREATE TABLE IF NOT EXISTS shop.orders_old (id text PRIMARY KEY, item text)")
    for row in session.execute("SELECT id, item FROM shop.orders_old"):
        print(f"{row.id}={row.item}")


def job(address, _datacenter):
    session = connect(address, "shop", WhiteListRoundRobinPolicy([address]))
    session.execute("DELETE FROM shop.carts WHERE id = 'expired'")
    session.cluster.shutdown()


def archive(address, datacenter):
    connect(address, "admin", local_policy(datacenter)).execute(
        "CREATE TABLE shop.archive (id text PRIMARY KEY, item text)"
    )


def fill(address, datacenter, table, mebibytes):
    session = connect(address, "admin", local_policy(datacenter))
    session.execute(f"CREATE TABLE shop.{table} (id int PRIMARY KEY, content blob)")
    for key in range(int(mebibytes) * 16):
        session.execute(f"INSERT INTO shop.{table} (id, content) VALUES (%s, %s)", (key, os.urandom(64 * 1024)))


def rotate(address, datacenter):
    session = connect(address, "shop", local_policy(datacenter))
    expired = [table for table in session.cluster.metadata.keyspaces["shop"].tables if table.startswith("day")]
    today = f"day_{uuid.uuid4().hex}"
    session.execute(f"CREATE TABLE shop.{today} (id int PRIMARY KEY)")
    for table in expired:
        session.execute(f"DROP TABLE shop.{table}")
    session.execute("TRUNCATE shop.carts")
    session.cluster.shutdown()


def add_spare_tables(address, datacenter):
    session = connect(address, "admin", local_policy(datacenter))
    for number in range(SPARE_TABLES):
        session.execute(f"CREATE TABLE shop.spare_{number} (id int PRIMARY KEY)")


def drop_during_repair(address, _datacenter, log_file):
    """Drops a table whenever the node starts to repair the keyspace, until that has killed a repair's thread."""
    session = connect(address, "admin", WhiteListRoundRobinPolicy([address]))
    tables = iter(range(SPARE_TABLES))
    deadline = time.monotonic() + 420
    with open(log_file) as log:
        log.seek(0, os.SEEK_END)
        while time.monotonic() < deadline:
            line = log.readline()
            if "Starting repair command" in line and "keyspace shop " in line:
                session.execute_async(f"DROP TABLE shop.spare_{next(tables)}")
            elif "Exception in thread" in line and "Repair#" in line:
                session.cluster.shutdown()
                return
            elif not line:
                time.sleep(0.01)
    sys.exit("No repair has hung.")


def let_rotate(address, datacenter):
    session = connect(address, "admin", local_policy(datacenter))
    for permission in ("CREATE", "DROP"):
        session.execute(f"GRANT {permission} ON KEYSPACE shop TO shop")


def dismiss(address, datacenter):
    connect(address, "admin", local_policy(datacenter)).execute("DROP ROLE convoy_admin")


def tokens(address, _datacenter):
    session = connect(address, "shop", WhiteListRoundRobinPolicy([address]))
    print(len(session.execute("SELECT tokens FROM system.local").one().tokens))


def login(address, datacenter, role=None):
    session = connect(address, role, local_policy(datacenter))
    print(session.execute("SELECT item FROM shop.orders WHERE id = 'old-0'").one().item)


if __name__ == "__main__":
    commands = {
        "create": create,
        "write": write,
        "dump": dump,
        "recovered": recovered,
        "job": job,
        "fill": fill,
        "rotate": rotate,
        "let-rotate": let_rotate,
        "add-spare-tables": add_spare_tables,
        "drop-during-repair": drop_during_repair,
        "dismiss": dismiss,
        "archive": archive,
        "tokens": tokens,
        "login": login,
    }
    commands[sys.argv[1]](*sys.argv[2:])

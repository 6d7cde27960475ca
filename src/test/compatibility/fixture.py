"""Writes a release's fixture: its database, its home directory, its answers and its interfaces."""

import gzip
import json
import re
import shutil
import socket
import subprocess
from pathlib import Path

from scenario import Scenario
from server import Server, log

# The embedded database's files are replaced by the dump, and its password is new at every start.
NOT_KEPT = shutil.ignore_patterns("postgresql*", "*.lock", "lock", "lab")

MEMORIES = """
select r.cluster, r.plan_revision as revision, m.step, m.direction, m.memory::text
from (select *, row_number() over (partition by run, step order by length(memory::text) desc) as by_size,
                row_number() over (partition by run, step order by number) as by_age
      from capture.memory) m join run r on r.id = m.run
where by_size = 1 or by_age = 1 order by number
"""


def write_lines(file, values):
    """Writes one JSON value a line."""
    file.write_text("".join(json.dumps(value, ensure_ascii=False) + "\n" for value in values))


def dump(server):
    command = ["pg_dump", "--no-owner", "--no-privileges", "--exclude-schema=capture"]
    text = subprocess.run(command, env=server.database_environment(), check=True, stdout=subprocess.PIPE, text=True)
    # The test loads the dump through JDBC, without psql's commands and without the trigger of this script.
    return re.sub(r"^(--.*|\\(un)?restrict .*|CREATE TRIGGER capture .*|)\n", "", text.stdout, flags=re.MULTILINE)


def without_host_name(database):
    """Instances are named after their host, in tables that no digest covers."""
    tables = re.compile(
        r"^COPY public\.(instance|qrtz_scheduler_state|qrtz_fired_triggers) .*?^\\\.$", re.MULTILINE | re.DOTALL
    )
    return tables.sub(lambda table: re.sub(rf"\b{re.escape(socket.gethostname())}", "host", table[0]), database)


def write_interfaces(build, server, directory):
    (directory / "openapi.json").write_text(server.send("GET", "/q/openapi?format=json").text + "\n")
    metrics = server.send("GET", "/q/metrics", headers={"Accept": "text/plain"}).text.splitlines()
    kept = [line for line in metrics if line.startswith(("convoy_", "# TYPE convoy_"))]
    if kept:
        (directory / "metrics.txt").write_text("".join(line + "\n" for line in kept))
    for values in (build.checkout / "k8s/chart/convoy").glob("values.*"):
        shutil.copy(values, directory / f"helm-{values.name}")


def check_neutral(directory, work, build):
    """Refuses a fixture that names the machine on which it was made."""
    local = (str(work), str(build.checkout), str(Path.home()), socket.gethostname())
    for file in (file for file in directory.rglob("*") if file.is_file()):
        content = gzip.decompress(file.read_bytes()).decode() if file.suffix == ".gz" else file.read_text()
        for text in local:
            if re.search(rf"(?<![\w/+-]){re.escape(text)}\b", content):
                raise RuntimeError(f"{file} contains {text}")


def remove_later_segments(exports: Path, database: str) -> None:
    """Removes the segments that were sealed after the dump, which would make it look like a restored backup."""
    for segment in list(exports.rglob("*.jsonl.gz")):
        sealed = re.findall(rf"convoy-export-1 {segment.parent.name} (\d+) ", database)
        if int(segment.name.split(".")[0]) > max(map(int, sealed)):
            segment.unlink()


def record(build, work, directory):
    """Adds the simulated clusters to a copy of the working directory's home, and writes the fixture."""
    copy = work / "recording"
    shutil.rmtree(copy, ignore_errors=True)
    shutil.copytree(work / "home", copy / "home", symlinks=True)
    for kept in ("home", "exports"):
        shutil.rmtree(directory / kept, ignore_errors=True)
    directory.mkdir(parents=True, exist_ok=True)
    with Server(build, copy, "manual") as server:
        scenario = Scenario(server)
        scenario.store_everything()
        scenario.await_deliveries()
        scenario.record_reads()
        shutil.copytree(server.home, directory / "home", ignore=NOT_KEPT)
        scenario.set_runs_in_motion()
        database = dump(server)
        (directory / "database.sql").write_text(without_host_name(database))
        # Copied after the dump, so that the destination has everything that the dump counts as delivered.
        if any((copy / "exports").iterdir()):
            shutil.copytree(copy / "exports", directory / "exports")
            remove_later_segments(directory / "exports", database)
        scenario.record_writes()
        write_lines(directory / "requests.jsonl", scenario.exchanges)
        if server.has_table("capture.memory"):
            write_lines(directory / "step-memory.jsonl", server.query(MEMORIES))
        write_interfaces(build, server, directory)
    subprocess.run([*build.tool("InterfaceDescription", copy), directory], check=True)
    check_neutral(directory, work, build)
    empty = re.findall(r"^COPY public\.(\w+) .*\n\\\.$", database, re.MULTILINE)
    log(f"Wrote {directory}. These tables are empty: {', '.join(empty)}")

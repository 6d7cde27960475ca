#!/usr/bin/env python3
"""Makes the fixture of a release, and rehearses an upgrade on real servers.

docs/development/compatibility.md has the procedure.

Each checkout must have been packaged: mvn -Dquick -Dmaven.test.skip package
The script needs Linux, psql, and a pg_dump that is as new as Convoy's embedded PostgreSQL.
"""

import argparse
import signal
import sys
from pathlib import Path

import fixture
import moves
from server import HERE, Build

FIXTURES = HERE.parent / "resources/compatibility/releases"


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(dest="command", required=True)
    move = commands.add_parser(
        "move", help="leave runs of real clusters in flight; may be repeated with other clusters"
    )
    record = commands.add_parser("record", help="add simulated runs to the result of 'move', and write the fixture")
    upgrade = commands.add_parser(
        "upgrade", help="start real moves with the release and finish them with another build"
    )
    for command in (move, record, upgrade):
        command.add_argument("release", type=Build, help="the checkout of the release")
        command.add_argument("work", type=Path, help="a directory for the servers' data and logs")
    record.add_argument("name", help="the fixture's name, for example 0.2.0")
    upgrade.add_argument("--to", type=Build, default=str(HERE.parents[2]), help="default: this checkout")
    for command in (move, upgrade):
        command.add_argument("--clusters", nargs="+", choices=moves.FIXTURE_STOPS)
        command.add_argument("--seconds", type=int, default=1200, help="the time limit; default: %(default)s")
    move.set_defaults(clusters=list(moves.FIXTURE_STOPS))
    upgrade.set_defaults(clusters=["orders", "ledger", "payments", "clicks", "trips", "logs"])
    return parser.parse_args()


def main():
    arguments = parse_arguments()
    # An exception lets the context managers end the servers.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    work = arguments.work.resolve()
    work.mkdir(parents=True, exist_ok=True)
    if arguments.command == "record":
        fixture.record(arguments.release, work, FIXTURES / arguments.name)
        return
    if arguments.command == "move":
        failed = moves.move(arguments.release, work, arguments.clusters, arguments.seconds)
    else:
        failed = moves.upgrade(arguments.release, arguments.to, work, arguments.clusters, arguments.seconds)
    if failed:
        sys.exit(f"These clusters did not get as far as intended: {', '.join(failed)}. See the logs in {work}.")


if __name__ == "__main__":
    main()

"""The part of the scenario that needs release 0.3.0: rules, applications and a health check."""

from collections.abc import Callable

from server import Server

YAML = {"Content-Type": "application/yaml"}
RULES = """rules:
  - {name: gentle, select: name=approved, target: {throttle: 5MiB}}
  - {name: logins, select: name=next*, access: {contactPoints: ["127.246.9.1:9042"], credentials: "env:FIXTURE_CQL"}}
"""
APPLICATIONS = """applications:
  - {name: billing, owner: {team: Finance, contact: billing@example.com}, clusters: [withdrawn], roles: [billing]}
"""


def store(server: Server) -> None:
    server.call("PUT", "/inventory/rules", RULES, YAML)
    server.call("PUT", "/applications", APPLICATIONS, YAML)
    server.add_to_program(healthChecks=[{"name": "errors", "select": "name=skipped", "query": "errors < 1"}])


def record_reads(record: Callable[[str, str], object]) -> None:
    for path in ("/inventory/rules", "/clusters/approved/target", "/applications"):
        record("GET", path)

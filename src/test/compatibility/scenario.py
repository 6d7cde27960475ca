"""Stores one of everything through the API, and records requests with their answers."""

import time

import administration
import targeting
from server import wait_until

JSON = {"Accept": "application/json"}
YAML = {"Content-Type": "application/yaml"}
FAR = "2099-01-01T00:00:00Z"
# The event recurs, because a calendar without a coming event is refused.
CALENDAR = (
    "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//acme//shop//EN\r\nBEGIN:VEVENT\r\nUID:1\r\n"
    "DTSTAMP:20251101T000000Z\r\nDTSTART:20251129T000000Z\r\nDTEND:20251203T000000Z\r\nRRULE:FREQ=YEARLY\r\n"
    "SUMMARY:Sale\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n"
)
CSV = "cluster,kind,version,datacenter,provider,region,rack,nodes,Owner\nsheet,cassandra,4.1.10,dc1,aws,eu-west-1,a,3,Ads\n"

# The simulated clusters, named after the state in which the fixture has them, and how long each takes to move.
SIMULATED = {
    "succeeded": "PT1S",
    "rolled-back": "PT12S",
    "paused": "PT12S",
    "running": "PT12S",
    "rolling-back": "PT12S",
    "held": "PT12S",
    "asking": "PT1S",
    "approved": "PT1S",
    "withdrawn": "PT1S",
    "skipped": "PT1S",
    "blocked": "never",
}


def inventory(fleet, durations, nodes=3):
    lines = [
        f"apiVersion: convoy/v1\nkind: Inventory\nfleet: {fleet}",
        "defaults: {environment: development, provider: aws, region: eu-west-1}\nclusters:",
    ]
    for name, duration in durations.items():
        gate = ", pretend-gate: Have the clients moved" if name == "asking" else ""
        lines.append(
            f"  - {{name: {name}, kind: cassandra, version: 4.1.10, tier: gold, labels: {{pretend: {duration}{gate}}},"
            f" owner: {{team: {fleet}, contact: oncall@example.com}}, target: {{strategy: pretend}},"
            f" datacenters: [{{name: old, racks: [{{name: r1, nodes: {nodes}}}]}}]}}"
        )
    return "\n".join(lines) + "\n"


class Scenario:
    def __init__(self, server):
        self.server = server
        self.openapi = server.send("GET", "/q/openapi?format=json").body
        self.runs = {}
        self.token = None
        self.exchanges = []

    def has(self, route):
        return "/api/v1" + route in self.openapi["paths"]

    def await_state(self, cluster, *states):
        return wait_until(f"{cluster} to be {states}", lambda: self.state_of(cluster) in states)

    def state_of(self, cluster):
        runs = self.server.query(f"select id, state from run where cluster = '{cluster}'")
        if runs:
            self.runs[cluster] = runs[0]["id"]
        return runs[0]["state"] if runs else None

    def order(self, cluster, order):
        self.server.call("POST", f"/runs/{self.runs[cluster]}/{order}", {})

    def start(self, cluster):
        self.server.approve(cluster)
        self.server.start_wave(cluster, [cluster])

    def store_everything(self):
        if self.has("/program/baseline"):
            # A baseline needs a program that can end, which the blocked and held clusters below prevent.
            self.server.call("PUT", "/program/baseline")
        self.server.import_inventory(inventory("simulated", SIMULATED, nodes=2))
        self.server.call("POST", "/clusters/approved/plans", {})
        self.server.import_inventory(inventory("simulated", SIMULATED | {"approved": "PT2S"}))
        if self.has("/inventory/rules"):
            targeting.store(self.server)
        self.store_reviews()
        self.store_program()
        self.store_runs()
        self.store_access()
        if self.has("/controls"):
            administration.store(self)
        if self.has("/program/timeline"):
            self.server.call("GET", "/program/timeline")
        self.retry_overdue_runs()

    def retry_overdue_runs(self):
        """The steps of real runs exceed their limits if the fixture is recorded long after the moves."""
        for run in self.server.query("select id from run where state = 'NEEDS_ATTENTION'"):
            self.server.call("POST", f"/runs/{run['id']}/retry", {})

    def store_reviews(self):
        call = self.server.call
        for cluster in ("approved", "withdrawn", "skipped"):
            self.server.approve(cluster)
        call("DELETE", "/clusters/withdrawn/plans/latest/approval")
        call("POST", "/clusters/blocked/plans", {})
        if self.has("/clusters/{name}/comments"):
            comment = call("POST", "/clusters/withdrawn/comments", {"text": "Who tells the owners?"})
            call("PUT", f"/clusters/withdrawn/comments/{comment['id']}/resolution", {})
            call("POST", "/clusters/blocked/comments", {"text": "Is this too slow?", "step": "020-rebuild"})

    def store_program(self):
        later = "name=withdrawn"
        self.server.add_to_program(
            limits={"clusters": 30, "rules": [{"by": "region", "clusters": 20, "nodes": 200}]},
            windows=[{"name": "nights", "select": later, "timeZone": "Europe/Berlin", "from": "22:00", "to": "05:00"}],
            freezes=[{"name": "year-end", "timeZone": "UTC", "from": "2098-12-19", "to": "2098-12-31"}],
            waves=[{"name": "later", "clusters": ["approved", "withdrawn", "skipped", "blocked"], "soak": "P7D"}],
        )
        calendar = "/program/calendars/sales?as=freeze&timeZone=UTC&select=name%3Dwithdrawn"
        self.server.call("POST", calendar, CALENDAR, {"Content-Type": "text/calendar"})
        self.server.call("POST", "/clusters/skipped/skip", {"reason": "sold"})
        self.server.call("PUT", "/holds/wave:later", {"reason": "budget", "until": FAR})

    def store_runs(self):
        self.start("succeeded")
        self.start("asking")
        for cluster in ("rolled-back", "paused", "running", "rolling-back", "held"):
            self.start(cluster)
            self.await_state(cluster, "RUNNING", "WAITING")
            if cluster == "held":
                self.server.call("PUT", "/holds/cluster:held", {"reason": "sale"})
            else:
                self.order(cluster, "pause")
                self.await_state(cluster, "PAUSED")
        self.order("rolled-back", "rollback")
        self.await_state("rolled-back", "ROLLED_BACK")
        self.await_state("succeeded", "SUCCEEDED")

    def store_access(self):
        call = self.server.call
        if self.has("/tokens"):
            self.token = call("POST", "/tokens", {"name": "nightly", "roles": ["viewer"], "expiresAt": FAR})["token"]
            form = {"Content-Type": "application/x-www-form-urlencoded", "Origin": self.server.url}
            self.server.send("POST", "/sign-in", f"token={self.token}", form)

    def set_runs_in_motion(self):
        """Is called last, so that the dump has runs that the scheduler is working on."""
        self.order("running", "resume")
        self.order("rolling-back", "rollback")
        self.await_state("rolling-back", "ROLLING_BACK")

    def record(self, method, path, body=None, headers=None):
        """Sends a request. `{cluster}` in its path stands for that cluster's run, other names for earlier answers."""
        headers = headers or JSON
        base = "" if path.startswith("/scim/") else "/api/v1"
        answer = self.server.send(method, base + path.format_map(self.runs), body, headers)
        exchange = {"request": f"{method} {path}", "headers": headers, "body": body}
        self.exchanges.append(exchange | {"status": answer.status, "answer": answer.body})
        return answer

    def record_creation(self, name, *request):
        answer = self.record(*request)
        if answer.status < 400:
            self.runs[name] = answer.body["id"]
            self.exchanges[-1]["creates"] = name
        return answer.status < 400

    def record_reads(self):
        self.runs.update({run["cluster"]: run["id"] for run in self.server.query("select id, cluster from run")})
        general = (
            "/clusters /runs /holds /waves /program /subscribers /audit?limit=1000 /audit/verification /forecast /tokens"
            " /me /today /unreadable /program/calendars /program/versions /program/versions/1 /program/trend"
        )
        for path in general.split():
            if self.has(path.split("?")[0].replace("/1", "/{version}")):
                self.record("GET", path)
        if self.token:
            self.record("GET", "/me", headers=JSON | {"Authorization": f"Bearer {self.token}"})
        for cluster in (cluster["name"] for cluster in self.server.call("GET", "/clusters")["items"]):
            for route in ("", "/plans", "/plans/latest", "/comments", "/history"):
                if self.has("/clusters/{name}" + route.replace("latest", "{revision}")):
                    self.record("GET", f"/clusters/{cluster}{route}")
        for route in ("/explain", "/schema-changes", "/schema-permits", "/status", "/plans/2/diff"):
            self.record("GET", f"/clusters/approved{route}")
        for cluster in list(self.runs):
            for route in ("", "/deliveries", "/changes"):
                if self.has("/runs/{id}" + route):
                    self.record("GET", f"/runs/{{{cluster}}}{route}")
        if self.has("/clusters/{name}/evidence"):
            self.record("GET", "/clusters/succeeded/evidence")
        if self.has("/controls"):
            administration.record_reads(self)
        if self.has("/inventory/rules"):
            targeting.record_reads(self.record)

    def record_writes(self):
        """Records what a script would send, including requests that are refused."""
        record = self.record
        record("POST", "/inventory/imports?format=yaml", inventory("replayed", {"added": "PT1S"}), YAML)
        record("POST", "/inventory/imports?fleet=sheets&dryRun=true", CSV, {"Content-Type": "text/csv"})
        record("POST", "/inventory/imports?format=yaml&dryRun=true", "clusters: [{name: 1}]", YAML)
        record("POST", "/clusters/added/plans", {})
        digest = self.server.call("GET", "/clusters/withdrawn/plans/latest", headers=JSON)["digest"]
        record("PUT", "/clusters/withdrawn/plans/1/approval", {"digest": "sha256:" + "0" * 64, "comment": "stale"})
        record("PUT", "/clusters/withdrawn/plans/latest/approval", {"digest": digest, "comment": "reviewed again"})
        record("DELETE", "/clusters/withdrawn/plans/latest/approval")
        record("PUT", "/holds/cluster:added", {"reason": "sale", "until": FAR})
        record("DELETE", "/holds/cluster:added")
        record("POST", "/clusters/added/skip", {"reason": "sold"})
        record("POST", "/clusters/added/retry")
        permits = "/clusters/approved/schema-permits"
        if self.record_creation("permit", "POST", permits, {"ttl": "PT5M", "purpose": "drop old tables"}):
            record("PUT", permits + "/{permit}", {"ttl": "PT10M"})
            record("DELETE", permits + "/{permit}")
        stored = self.server.send("GET", "/api/v1/program", headers=JSON)
        record("PUT", "/program", stored.body, {"If-Match": stored.headers["ETag"]} if self.has("/me") else JSON)
        record(
            "POST",
            "/program/calendars/fair?as=freeze&timeZone=UTC&select=name%3Dwithdrawn",
            CALENDAR,
            {"Content-Type": "text/calendar"},
        )
        record("POST", "/waves/later/start", {})
        record("POST", "/waves/later/pause", {})
        record("POST", "/runs/{succeeded}/pause", {})
        record("POST", "/runs/{paused}/resume", {} if self.has("/me") else None)
        record("GET", "/clusters/absent")
        if self.has("/tokens"):
            self.record_creation("token", "POST", "/tokens", {"name": "ci", "roles": ["automation"], "expiresAt": FAR})
            record("DELETE", "/tokens/{token}")
            self.record_creation("comment", "POST", "/clusters/approved/comments", {"text": "Who is on call?"})
            record("PUT", "/clusters/approved/comments/{comment}/resolution", {})
            record("POST", "/program/what-if", {"changes": ["limits.clusters=12"]})
        if self.has("/controls"):
            administration.record_writes(self)

    def await_deliveries(self):
        """Lets the subscriber catch up, so that the recorded deliveries are those of the dump."""
        count = None
        while count != (count := self.server.query("select count(*) from hook_delivery")):
            time.sleep(3)

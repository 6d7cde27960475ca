#!/usr/bin/env python3
"""Runs each Kafka node and MirrorMaker worker as a StatefulSet with one pod.

usage: provision.py [PROGRAM ARGUMENT...] look|provide|stop|retire < order.json

PROGRAM is the provisioner of all other nodes, such as the old brokers. All state is in Kubernetes, and no call waits
for a pod.
"""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import manifests

RESOLVE_SECRETS = Path(__file__).resolve().parent.parent / "resolve_secrets.py"
KINDS = ("StatefulSet", "PersistentVolumeClaim", "Secret", "Service")
FAILURES = ("CrashLoopBackOff", "ImagePullBackOff", "InvalidImageName", "CreateContainerConfigError")


class Node:
    """The node of an order, with its names in Kubernetes."""

    def __init__(self, order):
        self.order = order
        self.owner = f"{order['cluster']}/{order['node']}"
        self.name = re.sub(r"[^a-z0-9]", "-", self.owner.lower())
        domain = os.environ.get("PROVISION_DOMAIN") or f"{require_variable('PROVISION_NAMESPACE')}.svc.cluster.local"
        self.host = f"{self.name}.{domain}"
        self.is_worker = order["software"] == "mirror-maker"
        self.is_in_kubernetes = self.is_worker or (order["software"] == "kafka" and order.get("address") == self.host)

    def answer(self, state, detail=""):
        return {"state": state, "address": self.order.get("address") or self.host, "detail": detail}


def require_variable(name):
    return os.environ.get(name) or sys.exit(f"Set {name} in the provisioner's environment.")


def run(command, document=None):
    """Returns the command's output, or exits if it fails. Its standard error goes to Convoy."""
    process = subprocess.run(command, input=json.dumps(document), stdout=subprocess.PIPE, text=True, check=False)
    if process.returncode:
        sys.exit(process.returncode)
    return process.stdout


def kubectl(*arguments, document=None):
    # The current context is never used: in another cluster, every node would be absent.
    context, namespace = require_variable("PROVISION_CONTEXT"), require_variable("PROVISION_NAMESPACE")
    return run(["kubectl", f"--context={context}", f"--namespace={namespace}", *arguments], document)


def read_objects(node):
    """Returns the node's objects by kind, or exits if one of their names is taken."""
    names = [f"{kind}/{node.name}" for kind in KINDS]
    output = kubectl("get", *names, f"Pod/{node.name}-0", "--ignore-not-found", "--output=json")
    objects = {item["kind"]: item for item in json.loads(output)["items"]} if output.strip() else {}
    for kind, item in objects.items():
        if item["metadata"].get("annotations", {}).get(manifests.OWNER_ANNOTATION) != node.owner:
            sys.exit(f"{kind} {item['metadata']['name']} was not created for {node.owner}, so nothing was changed.")
    return objects


def list_terminating(objects):
    return [kind for kind, item in objects.items() if "deletionTimestamp" in item["metadata"]]


def is_scaled_up(objects):
    return "StatefulSet" in objects and objects["StatefulSet"]["spec"]["replicas"] > 0


def is_stopped(objects):
    """Until the controller has seen the scale-down, it may still create a pod."""
    workload = objects.get("StatefulSet")
    is_observed = not workload or workload["status"].get("observedGeneration") == workload["metadata"]["generation"]
    return is_observed and not is_scaled_up(objects) and "Pod" not in objects


def look(node, objects):
    if not objects:
        return node.answer("absent")
    if terminating := list_terminating(objects):
        return node.answer("underway", f"Kubernetes is deleting the {' and '.join(terminating)} of {node.name}")
    if is_stopped(objects):
        return node.answer("stopped")
    if not is_scaled_up(objects):
        return node.answer("underway", f"Pod {node.name}-0 is stopping")
    if "Pod" not in objects:
        return node.answer("underway", f"StatefulSet {node.name} has no pod yet; see its events")
    return describe_pod(node, objects["Pod"]["status"])


def describe_pod(node, status):
    conditions = status.get("conditions", [])
    if any(condition["type"] == "Ready" and condition["status"] == "True" for condition in conditions):
        return node.answer("present")
    for container in status.get("containerStatuses", []):
        reason = container["state"].get("waiting", {}).get("reason")
        if reason in FAILURES:
            return node.answer("failed", f"Pod {node.name}-0 is in {reason}; see its events and its log.")
    messages = sorted({condition["message"] for condition in conditions if condition.get("message")})
    return node.answer("underway", "; ".join([f"Pod {node.name}-0 is not ready", *messages]))


def provide(node, objects):
    answer = look(node, objects)
    # A pod that is still stopping must not be kept with its old files.
    is_stopping = not is_scaled_up(objects) and not is_stopped(objects)
    if answer["state"] == "present" or is_stopping or list_terminating(objects):
        return answer
    # Kubernetes accepts a longer name for a StatefulSet, but then cannot label its pod.
    if not re.fullmatch(r"[a-z][a-z0-9-]{0,50}[a-z0-9]", node.name):
        sys.exit(f"{node.name} must start with a letter, not end with a dash, and have at most 52 characters.")
    if not node.order.get("files"):
        sys.exit(f"The order for {node.owner} has no files.")
    files = json.loads(run([sys.executable, RESOLVE_SECRETS], node.order))
    # One call for all objects would go on after an error, and start the pod with the old files.
    for item in manifests.build_objects(node, files):
        # A claim may have been enlarged since, and cannot shrink.
        if item["kind"] != "PersistentVolumeClaim" or item["kind"] not in objects:
            kubectl("apply", "--server-side", "--force-conflicts", "--filename=-", document=item)
    return look(node, read_objects(node))


def stop(node, objects):
    if is_scaled_up(objects):
        kubectl("patch", f"StatefulSet/{node.name}", "--type=merge", '--patch={"spec": {"replicas": 0}}')
        objects = read_objects(node)
    return look(node, objects)


def retire(node, objects):
    if not is_stopped(objects):
        stop(node, objects)
        return node.answer("underway", f"Pod {node.name}-0 is stopping")
    if objects:
        kubectl("delete", *(f"{kind}/{node.name}" for kind in objects), "--ignore-not-found", "--wait=false")
        objects = read_objects(node)
    return look(node, objects)


def forward(node, program, verb):
    """An old node has no StatefulSet, but is not absent. Only the order of a new node has files."""
    if program:
        return json.loads(run([*program, verb], node.order))
    if verb == "look" and node.order.get("files"):
        return node.answer("absent")
    return node.answer(
        "failed",
        f"{node.owner} is not a Kafka node with the address {node.host}. "
        "Name its provisioner in the arguments of provision.py.",
    )


def main():
    actions = {"look": look, "provide": provide, "stop": stop, "retire": retire}
    program, verb = sys.argv[1:-1], sys.argv[-1]
    if verb not in actions:
        sys.exit("usage: provision.py [PROGRAM ARGUMENT...] look|provide|stop|retire < order.json")
    node = Node(json.load(sys.stdin))
    answer = actions[verb](node, read_objects(node)) if node.is_in_kubernetes else forward(node, program, verb)
    print(json.dumps(answer))


if __name__ == "__main__":
    main()

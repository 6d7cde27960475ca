"""Builds the Kubernetes objects of one node. Edit the image, sizes, placement and mounts for your site."""

import base64
import posixpath
import sys
from pathlib import Path

IMAGE = "apache/kafka:{version}"
USER_ID = 1000
HEAP = "-Xms2g -Xmx2g"
RESOURCES = {"requests": {"cpu": "1", "memory": "4Gi"}}
DEFAULT_DISK_SIZE = "100Gi"
RACK_LABEL = "topology.kubernetes.io/zone"
CONFIG_DIR = "/etc/convoy-order"
# The image declares this path as a volume, which can hide a claim that is mounted above it.
DATA_DIR = "/var/lib/kafka/data"
OWNER_ANNOTATION = "convoy.io/node"


def build_objects(node, files):
    """Returns the objects in the order in which they are applied."""
    claims = [] if node.is_worker else [build_claim(node)]
    return [build_service(node), build_secret(node, files), *claims, build_stateful_set(node)]


def build_labels(node):
    return {"app.kubernetes.io/managed-by": "convoy-provisioner", "app.kubernetes.io/instance": node.name}


def build_metadata(node):
    return {"labels": build_labels(node), "annotations": {OWNER_ANNOTATION: node.owner}}


def build_object(node, api_version, kind, **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": node.name, **build_metadata(node)}, **fields}


def build_service(node):
    """The Service is not headless: Convoy deletes a stopped node without a waiver only while its name resolves."""
    spec = {
        "selector": build_labels(node),
        # Controllers must reach each other before any broker is ready.
        "publishNotReadyAddresses": True,
        "ports": [{"name": f"tcp-{port}", "port": port} for port in sorted(set(node.order["ports"].values()))],
    }
    return build_object(node, "v1", "Service", spec=spec)


def build_secret(node, files):
    files = {**files, "start.sh": Path(__file__).with_name("start.sh").read_text()}
    if node.is_worker:
        # The order may have the address of a broker, which is another pod. The last value of a property counts.
        files["mm2.properties"] += f"\nlisteners=http://{node.host}:{find_ready_port(node)}\n"
    data = {name: base64.b64encode(text.encode()).decode() for name, text in files.items()}
    return build_object(node, "v1", "Secret", data=data)


def build_claim(node):
    for key in ("log.dirs", "log.dir", "metadata.log.dir"):
        for directory in node.order["settings"].get(key, DATA_DIR).split(","):
            if not f"{posixpath.normpath(directory.strip())}/".startswith(f"{DATA_DIR}/"):
                sys.exit(f"{directory} would be lost with the pod. Set {key} to {DATA_DIR} in target.settings.")
    size = str(node.order["placement"].get("diskBytes") or DEFAULT_DISK_SIZE)
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}}
    return build_object(node, "v1", "PersistentVolumeClaim", spec=spec)


def build_stateful_set(node):
    spec = {
        "replicas": 1,
        "serviceName": node.name,
        "selector": {"matchLabels": build_labels(node)},
        "podManagementPolicy": "Parallel",
        # A changed template must not restart a server in the middle of a move.
        "updateStrategy": {"type": "OnDelete"},
        "template": {"metadata": build_metadata(node), "spec": build_pod(node)},
    }
    return build_object(node, "apps/v1", "StatefulSet", spec=spec)


def build_pod(node):
    container = {
        "name": node.order["software"],
        "image": IMAGE.format(version=node.order["version"]),
        "command": ["sh", "start.sh"],
        "workingDir": CONFIG_DIR,
        "env": [{"name": "KAFKA_HEAP_OPTS", "value": HEAP}, {"name": "LOG_DIR", "value": "/tmp/logs"}],
        "resources": RESOURCES,
        "readinessProbe": {"tcpSocket": {"port": find_ready_port(node)}},
        "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
        "volumeMounts": [{"name": "order", "mountPath": CONFIG_DIR}],
    }
    pod = {
        "containers": [container],
        "volumes": [{"name": "order", "secret": {"secretName": node.name, "defaultMode": 0o440}}],
        # The server listens on its own name, and cannot bind the Service's IP address.
        "hostAliases": [{"ip": "0.0.0.0", "hostnames": [node.host]}],
        "automountServiceAccountToken": False,
        "enableServiceLinks": False,
        "terminationGracePeriodSeconds": 300,
        "securityContext": {
            "runAsNonRoot": True,
            "runAsUser": USER_ID,
            "fsGroup": USER_ID,
            "fsGroupChangePolicy": "OnRootMismatch",
            "seccompProfile": {"type": "RuntimeDefault"},
        },
    }
    if not node.is_worker:
        pod["nodeSelector"] = {RACK_LABEL: node.order["placement"]["rack"]}
        pod["volumes"].append({"name": "data", "persistentVolumeClaim": {"claimName": node.name}})
        # Kafka refuses a log directory that contains lost+found.
        container["volumeMounts"].append({"name": "data", "mountPath": DATA_DIR, "subPath": "kafka"})
    return pod


def find_ready_port(node):
    """Prefers a broker's listener, because JMX and a controller's listener open before the broker is ready."""
    controllers = node.order["settings"].get("controller.listener.names", "").replace(" ", "").split(",")
    ports = node.order["ports"]
    return ports[min(ports, key=lambda name: (name == "jmx", name in controllers))]

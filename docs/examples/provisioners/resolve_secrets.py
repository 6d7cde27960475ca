#!/usr/bin/env python3
"""Reads an order and prints its files as a JSON object, with the order's secret references replaced.

`${env:NAME}` is read from the environment. `${file:/path}` must lie below PROVISION_SECRETS_DIR, because otherwise the
author of an inventory could have any file of this machine copied to a node.
"""

import json
import os
import re
import sys
from pathlib import Path

REFERENCE = re.compile(r"\$\{((?:env|file):[^}]+)\}")


def read_secret(reference):
    kind, name = reference.split(":", 1)
    if kind == "env":
        if name not in os.environ:
            sys.exit(
                f"The variable {name} is not set. Set it for Convoy's server and list it in the provisioner's environment."
            )
        return os.environ[name]
    directory = os.environ.get("PROVISION_SECRETS_DIR")
    path = Path(name).resolve()
    if not directory or Path(directory).resolve() not in path.parents:
        sys.exit(f"The secret file {name} does not lie below PROVISION_SECRETS_DIR.")
    try:
        return path.read_text(encoding="utf-8").rstrip("\n")
    except OSError as error:
        sys.exit(f"The secret file {name} cannot be read: {error.strerror}.")


def escape(secret, file_name):
    """Escapes a secret for a properties file, or for the double quotes that Convoy writes around it in YAML."""
    if file_name.endswith(".yaml"):
        return json.dumps(secret, ensure_ascii=False)[1:-1]
    return re.sub(r"^ |[^ -\[\]-~]", lambda match: to_java_escapes(match[0]), secret)


def to_java_escapes(character):
    return "".join(f"\\u{unit}" for unit in re.findall("....", character.encode("utf-16-be").hex()))


def resolve(file_name, text, secrets):
    if not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]*", file_name):
        sys.exit(f"'{file_name}' is not a plain file name.")
    return REFERENCE.sub(lambda match: escape(secrets[match[1]], file_name) if match[1] in secrets else match[0], text)


def main():
    order = json.load(sys.stdin)
    secrets = {reference: read_secret(reference) for reference in order.get("secrets", [])}
    json.dump({name: resolve(name, text, secrets) for name, text in order["files"].items()}, sys.stdout)


if __name__ == "__main__":
    main()

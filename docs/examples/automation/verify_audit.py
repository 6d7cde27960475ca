#!/usr/bin/env python3
# verify_audit.py RECORD CHECKPOINTS
import calendar
import hashlib
import json
import os
import subprocess
import sys
import tempfile
import time
from base64 import b64decode
from collections.abc import Iterator
from pathlib import Path
from typing import Any


def entries(page: str) -> Iterator[tuple[dict[str, Any], str]]:
    """Yields each entry with the exact text of its details, which its hash covers."""
    at, parts = 0, json.loads(page)["items"]
    for entry in parts:
        begin = page.index('"details":', at) + len('"details":')
        at = json.JSONDecoder().raw_decode(page, begin)[1]
        yield entry, page[begin:at]


def digest(entry: dict[str, Any], details: str, before: str) -> str:
    day, _, fraction = entry["at"].rstrip("Z").partition(".")
    second = calendar.timegm(time.strptime(day, "%Y-%m-%dT%H:%M:%S"))
    parts = [
        str(entry["sequence"]),
        f"{second}.{int((fraction + '000000')[:6])}",
        entry["actor"],
        entry["act"],
        entry["subject"],
        details,
        before,
    ]
    text = "".join(f"{len(part.encode())}:{part}\n" for part in parts)
    return "sha256:" + hashlib.sha256(text.encode()).hexdigest()


def is_signed(line: str) -> bool:
    signed, key, signature = line.rsplit(" ", 1)[0], line.split()[4], line.split()[5]
    with tempfile.TemporaryDirectory() as place:
        files = [os.path.join(place, name) for name in ("text", "signature", "key")]
        pem = f"-----BEGIN PUBLIC KEY-----\n{key}\n-----END PUBLIC KEY-----\n"
        for file, content in zip(files, (signed.encode(), b64decode(signature), pem.encode())):
            with open(file, "wb") as out:
                out.write(content)
        return (
            subprocess.run(
                [
                    "openssl",
                    "pkeyutl",
                    "-verify",
                    "-pubin",
                    "-rawin",
                    "-in",
                    files[0],
                    "-sigfile",
                    files[1],
                    "-inkey",
                    files[2],
                ],
                stdout=subprocess.DEVNULL,
                check=False,
            ).returncode
            == 0
        )


hashes = ["sha256:" + 64 * "0"]
for page in Path(sys.argv[1]).read_text(encoding="utf-8").rstrip("\n").split("\n"):
    for entry, details in entries(page):
        if entry["sequence"] != len(hashes) or digest(entry, details, hashes[-1]) != entry["hash"]:
            sys.exit(f"entry {len(hashes)} was changed, or is missing")
        hashes.append(entry["hash"])
for line in Path(sys.argv[2]).read_text(encoding="utf-8").splitlines():
    sequence, hash = int(line.split()[1]), line.split()[2]
    if not is_signed(line.strip()):
        sys.exit(f"the checkpoint at entry {sequence} was altered")
    if sequence >= len(hashes) or hashes[sequence] != hash:
        sys.exit(f"the entries up to {sequence} are not those that were signed")
print(len(hashes) - 1, "entries are as they were signed")

#!/usr/bin/env bash
# Tells verify_snapshot.py how to reach your nodes, and how to run a scratch Cassandra of the same version on this machine.
# Edit it: the defaults assume ssh with a key, sudo, and Cassandra's Debian package.
set -euo pipefail

case $1 in
  # nodetool ADDRESS ARGUMENT... runs nodetool on a node.
  nodetool) ssh -n -o BatchMode=yes "$2" nodetool "${@:3}" ;;

  # fetch ADDRESS TAG prints the snapshot as a tar archive. To check your real backups, upload the snapshot with your backup tool
  # here, and print what you download again.
  fetch) ssh -n -o BatchMode=yes "$2" "sudo sh -c 'cd /var/lib/cassandra/data && tar -c */*/snapshots/$3'" ;;

  # start DIRECTORY starts the scratch node in the background, with the two files in DIRECTORY/conf.
  start)
    for file in /etc/cassandra/{cassandra-env.sh,jvm*.options,logback.xml}; do cp "$file" "$2/conf"; done
    CASSANDRA_CONF=$2/conf CASSANDRA_LOG_DIR=$2 cassandra -p "$2/pid" > "$2/output.log" 2>&1
    ;;

  # check DIRECTORY fails if the scratch node has ended.
  check) kill -0 "$(cat "$2/pid")" || { tail -n 10 "$2/output.log" >&2 && exit 1; } ;;

  stop) [ ! -f "$2/pid" ] || kill -9 "$(cat "$2/pid")" || true ;;
esac

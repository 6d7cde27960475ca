#!/bin/sh
# set-seeds.sh SEEDS CASSANDRA_YAML
# Runs on the node. Replaces the list of seeds, and keeps the rest of the file, its owner and its mode.
set -eu
seeds=$1
file=$(readlink -f "$2")
key='^\([[:space:]-]*seeds:\)[[:space:]]*[^[:space:]>|]'

case $seeds in
  '' | *[!A-Za-z0-9.:,_-]*) echo "'$seeds' is not a list of addresses." >&2; exit 1 ;;
esac
[ "$(grep -c "$key" "$file")" = 1 ] || { echo "$file must have its seeds on exactly one line." >&2; exit 1; }
cp -p "$file" "$file.new"
sed "s/$key.*/\\1 \"$seeds\"/" "$file" > "$file.new"
mv "$file.new" "$file"

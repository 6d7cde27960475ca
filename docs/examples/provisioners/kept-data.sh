# shellcheck shell=sh
# usage: sh kept-data.sh stop|retire MARK DIRECTORY...
# Runs on a stopped node whose data is kept. `stop` stores the mark in its data directories. `retire` empties them, unless
# the machine was reused: a directory has another mark or none, or a file was written after the mark.
set -eu
verb=$1
mark=$2
shift 2

refuse() {
  echo "$1" >&2
  exit 1
}

for directory; do
  file=$directory/.convoy-mark
  [ -d "$directory" ] || refuse "$directory does not exist. Name this node's data directories in the site file."
  if [ "$verb" = stop ]; then
    printf '%s\n' "$mark" > "$file"
  elif [ -n "$(ls -A "$directory")" ]; then
    grep -qsxF -- "$mark" "$file" || refuse "$directory does not have the mark $mark, so nothing was deleted."
    written=$(find -H "$directory" -type f -newer "$file" ! -name .convoy-mark -print -quit)
    [ -z "$written" ] || refuse "$written was written after the node had stopped, so nothing was deleted."
  fi
done

if [ "$verb" = retire ]; then
  # The marks go last, so that an interrupted deletion can be repeated. The directories themselves may be mount points.
  find -H "$@" -mindepth 1 ! -type d ! -name .convoy-mark -delete
  find -H "$@" -mindepth 1 -delete
fi

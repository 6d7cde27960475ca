# shellcheck shell=sh
# Starts the server in its container. The working directory holds the order's files.
set -eu
bin=${KAFKA_HOME:-/opt/kafka}/bin
export KAFKA_OPTS="${KAFKA_OPTS:-}"
[ ! -f kafka-opts ] || KAFKA_OPTS="$KAFKA_OPTS $(cat kafka-opts)"
[ ! -f jaas.conf ] || KAFKA_OPTS="$KAFKA_OPTS -Djava.security.auth.login.config=$PWD/jaas.conf"

if [ -f mm2.properties ]; then
  exec "$bin/connect-mirror-maker.sh" mm2.properties
fi
if [ -f storage-format.args ]; then
  xargs "$bin/kafka-storage.sh" format --ignore-formatted --config server.properties < storage-format.args
fi
exec "$bin/kafka-server-start.sh" server.properties

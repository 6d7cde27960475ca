# shellcheck shell=bash
# Describes your hosts. $address and $software are those of the order, so old and new hosts can differ.
# The start command runs in config_dir. Both commands must be safe to repeat and must wait until they have taken effect.
# `retire` deletes everything in data_dirs.
# shellcheck disable=SC2034,SC2154 # `run` sets and reads the variables.

ssh_options=(-l convoy)
become=(sudo -n)

owner=$software
config_dir=/etc/$software
data_dirs=("/var/lib/$software")
start_command="systemctl enable --now $software"
stop_command="systemctl disable --now $software"

case $software in
  kafka)
    format='xargs /opt/kafka/bin/kafka-storage.sh format --ignore-formatted --config server.properties < storage-format.args'
    start_command="if [ -f storage-format.args ]; then $format; chown -R kafka /var/lib/kafka; fi; $start_command"
    ;;
  zookeeper)
    config_dir=/etc/zookeeper/conf
    start_command="cp -p myid /var/lib/zookeeper/; $start_command"
    ;;
  mirror-maker)
    owner=kafka
    ;;
esac

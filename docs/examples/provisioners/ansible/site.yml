# Describes your hosts. Values may use the order, for example convoy_order.placement.datacenter, so old and new hosts can differ.
# The start command runs in config_dir. Both commands must be safe to repeat and must wait until they have taken effect.
# `retire` deletes everything in data_dirs.
ansible_user: convoy
ansible_become: true

services:
  cassandra:
    owner: cassandra
    config_dir: /etc/cassandra
    data_dirs: [/var/lib/cassandra]
    start: systemctl enable --now cassandra
    stop: systemctl disable --now cassandra
  kafka:
    owner: kafka
    config_dir: /etc/kafka
    data_dirs: [/var/lib/kafka]
    start: |
      if [ -f storage-format.args ]; then
        xargs /opt/kafka/bin/kafka-storage.sh format --ignore-formatted --config server.properties < storage-format.args
        chown -R kafka /var/lib/kafka
      fi
      systemctl enable --now kafka
    stop: systemctl disable --now kafka
  zookeeper:
    owner: zookeeper
    config_dir: /etc/zookeeper/conf
    data_dirs: [/var/lib/zookeeper]
    start: |
      cp -p myid /var/lib/zookeeper/
      systemctl enable --now zookeeper
    stop: systemctl disable --now zookeeper
  mirror-maker:
    owner: kafka
    config_dir: /etc/mirror-maker
    data_dirs: [/var/lib/mirror-maker]
    start: systemctl enable --now mirror-maker
    stop: systemctl disable --now mirror-maker

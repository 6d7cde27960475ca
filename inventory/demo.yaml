# What ./convoy demo moves in one program: orders, a Cassandra cluster of three nodes, to three new nodes, and payments, a Kafka
# cluster of two brokers that are their own quorum, to two new brokers.
# clicks moves when it is asked for (--clusters clicks): three brokers in two zones that keep their metadata in a ZooKeeper, which they
# share with another cluster, views, that stays where it is.
# The three others do not exist: their moves are pretended, so that there is a program to watch.
# Provider and region stand for this machine; the addresses are its loopback's.
apiVersion: convoy/v1
kind: Inventory
fleet: demo
defaults: {environment: development, provider: lab, region: loopback}
clusters:
  - name: orders
    kind: cassandra
    version: 5.0.9
    tier: gold
    owner: {team: orders, contact: orders-oncall@example.com}
    datacenters:
      - name: dc_old
        nodes:
          - {name: orders-1, address: 127.1.1.1, rack: r1}
          - {name: orders-2, address: 127.1.1.2, rack: r2}
          - {name: orders-3, address: 127.1.1.3, rack: r3}
    access:
      contactPoints: ["127.1.1.1:9042", "127.1.1.2:9042", "127.1.1.3:9042"]
      credentials: env:ORDERS_CQL # holds user:password
    target:
      strategy: cassandra-add-datacenter
      keepOldData: 7d
      datacenters:
        - name: dc_new
          replaces: dc_old
          nodes:
            - {name: orders-11, address: 127.1.2.1, rack: r1}
            - {name: orders-12, address: 127.1.2.2, rack: r2}
            - {name: orders-13, address: 127.1.2.3, rack: r3}
  - name: payments
    kind: kafka
    version: 4.3.1
    tier: gold
    owner: {team: payments, contact: payments-oncall@example.com}
    metadata: {mode: kraft}
    datacenters:
      - name: pay_old
        nodes:
          - {name: pay-old-1, address: 127.32.1.1, rack: pay_old-r1}
          - {name: pay-old-2, address: 127.32.1.2, rack: pay_old-r2}
    access:
      contactPoints: ["127.32.1.1:9092", "127.32.1.2:9092"]
      jmx: {port: 7199} # where old brokers say which clients still ask them for something
    target:
      strategy: kafka-shared-cluster
      clientsQuiet: 10s # so long no client may be seen at an old broker; 10m where nothing is said
      datacenters:
        - name: pay_new
          replaces: pay_old
          region: elsewhere # so that data crosses the link once
          nodes:
            - {name: pay-new-1, address: 127.32.2.1, rack: pay_new-r1}
            - {name: pay-new-2, address: 127.32.2.2, rack: pay_new-r2}
  - name: clicks
    kind: kafka
    version: 3.9.2
    tier: gold
    owner: {team: clicks, contact: clicks-oncall@example.com}
    metadata: {mode: zookeeper, servers: ["127.31.9.1:2181"], chroot: /clicks, sharedWith: [views]}
    datacenters:
      - name: kafka_old
        nodes:
          - {name: kafka-old-1, address: 127.31.1.1, rack: kafka_old-r1}
          - {name: kafka-old-2, address: 127.31.1.2, rack: kafka_old-r2}
          - {name: kafka-old-3, address: 127.31.1.3, rack: kafka_old-r1}
    access:
      contactPoints: ["127.31.1.1:9092", "127.31.1.2:9092", "127.31.1.3:9092"]
      jmx: {port: 7199}
    target:
      strategy: kafka-shared-cluster
      clientsQuiet: 10s # so long no client may be seen at an old broker
      zookeeperServers: ["127.31.3.1:2181", "127.31.3.2:2181", "127.31.3.3:2181"]
      datacenters:
        - name: kafka_new
          replaces: kafka_old
          region: elsewhere # so that data crosses the link once
          nodes:
            - {name: kafka-new-1, address: 127.31.2.1, rack: kafka_new-r1}
            - {name: kafka-new-2, address: 127.31.2.2, rack: kafka_new-r2}
            - {name: kafka-new-3, address: 127.31.2.3, rack: kafka_new-r1}
  - name: ads
    kind: cassandra
    version: 4.1.10
    owner: {team: neighbours, contact: neighbours-oncall@example.com}
    labels: {pretend: PT24S}
    datacenters: [{name: old, racks: [{name: r1, nodes: 3}]}]
    target: {strategy: pretend}
  - name: blog
    kind: kafka
    version: 3.9.2
    owner: {team: neighbours, contact: neighbours-oncall@example.com}
    labels: {pretend: PT16S}
    datacenters: [{name: old, racks: [{name: r1, nodes: 3}]}]
    target: {strategy: pretend}
  - name: carts
    kind: cassandra
    version: 4.1.10
    owner: {team: neighbours, contact: neighbours-oncall@example.com}
    labels: {pretend: PT30S}
    datacenters: [{name: old, racks: [{name: r1, nodes: 3}]}]
    target: {strategy: pretend}

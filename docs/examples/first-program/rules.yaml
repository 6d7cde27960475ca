rules:
  - name: new-site
    regions:
      loopback: {provider: lab, region: elsewhere, zones: [new-r1]}
    datacenter: new
    address: "127.${label.net}.2.${node.number}"
  - name: cassandra
    select: kind=cassandra
    access: {port: 9042, credentials: "env:${cluster.NAME}_CQL"}
    target: {strategy: cassandra-add-datacenter, keepOldData: 7d}
  - name: kafka
    select: kind=kafka
    access: {port: 9092, jmx: {port: 7199}}
    target: {strategy: kafka-shared-cluster, clientsQuiet: 10s}
  - name: zookeeper
    select: zookeeper=*
    target:
      zookeeperServers: ["127.${label.net}.3.1:2181", "127.${label.net}.3.2:2181", "127.${label.net}.3.3:2181"]

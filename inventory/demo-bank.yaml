# What ./convoy demo --bank moves: a Cassandra cluster with mutual TLS, whose clients use lightweight transactions.
# The demo makes the key, and writes its place over the one here.
apiVersion: convoy/v1
kind: Inventory
fleet: demo-bank
defaults: {environment: development, provider: lab, region: loopback}
clusters:
  - name: bank
    kind: cassandra
    version: 5.0.9
    tier: gold
    owner: {team: bank, contact: bank-oncall@example.com}
    datacenters:
      - name: dc_old
        nodes:
          - {name: dc-old-1, address: 127.2.1.1, rack: r1}
          - {name: dc-old-2, address: 127.2.1.2, rack: r2}
          - {name: dc-old-3, address: 127.2.1.3, rack: r3}
    access:
      contactPoints: ["127.2.1.1:9042", "127.2.1.2:9042", "127.2.1.3:9042"]
      credentials: env:BANK_CQL
      securityProtocol: SSL
      trustStore: file:/etc/convoy/bank.p12
      trustStorePassword: env:BANK_KEYS
      keyStore: file:/etc/convoy/bank.p12
      keyStorePassword: env:BANK_KEYS
    target:
      strategy: cassandra-add-datacenter
      keepOldData: 7d
      datacenters:
        - name: dc_new
          replaces: dc_old
          nodes:
            - {name: dc-new-1, address: 127.2.2.1, rack: r1}
            - {name: dc-new-2, address: 127.2.2.2, rack: r2}
            - {name: dc-new-3, address: 127.2.2.3, rack: r3}

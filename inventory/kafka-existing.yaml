# A Kafka cluster that moves into Amazon MSK, beside other tenants. docs/kafka/kafka-existing-target.md explains the keys.
apiVersion: convoy/v1
kind: Inventory
fleet: kafka-existing
clusters:
  - name: shop
    kind: kafka
    version: 3.9.2
    environment: production
    metadata: {mode: kraft}
    datacenters:
      - name: basement
        provider: onprem
        region: dublin
        nodes:
          - {name: kafka-1, address: kafka-1.shop.invalid, rack: a}
          - {name: kafka-2, address: kafka-2.shop.invalid, rack: b}
          - {name: kafka-3, address: kafka-3.shop.invalid, rack: c}
    access: {contactPoints: ["kafka-1.shop.invalid:9092"]}
    target:
      strategy: kafka-mirror-maker
      keepOldData: 7d
      existing: true
      datacenters: [{name: platform, provider: aws, region: eu-west-1}]
      access:
        contactPoints: ["b-1.platform.kafka.eu-west-1.invalid:9098"]
        securityProtocol: SASL_SSL
        saslMechanism: AWS_MSK_IAM
      workers:
        - {name: mirror-1, address: mirror-1.shop.invalid}
        - {name: mirror-2, address: mirror-2.shop.invalid}
      principals: {"User:checkout": "User:shop-checkout"}
      reservedPrefixes: [shop.]
      replicationFactor: 3
      topicSettings: {min.insync.replicas: 2, segment.bytes: default}

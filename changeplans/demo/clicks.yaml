apiVersion: convoy/v1
kind: ChangePlan
fleet: demo
cluster: clicks
strategy: kafka-shared-cluster
summary: "The brokers of kafka_new join the cluster beside those of kafka_old and take over every partition, and their controllers or ZooKeeper servers take over the metadata. Then the clients' bootstrap servers change, and kafka_old leaves. It stays one cluster all the time: records keep their order and groups keep their offsets. Until the point of no return every step can be rolled back."
findings:
  - severity: NOTE
    subject: disks
    message: With today's data each new broker will hold up to 1GiB of replicas.
    remedy: Give them disks with room to grow. Convoy checks their free space before and while partitions move.
  - severity: NOTE
    subject: metadata
    message: "Not checked, because the old ZooKeeper servers do not answer the command conf: tickTime, initLimit, syncLimit, maxClientCnxns, minSessionTimeout, maxSessionTimeout. The new servers get ZooKeeper's usual values."
    remedy: "If the old servers have other values, copy them to target.settings as zoo.cfg/tickTime and so on, or add conf to their 4lw.commands.whitelist."
  - severity: NOTE
    subject: upgrades
    message: "The cluster stays on ZooKeeper, which Kafka 4 cannot use."
    remedy: "After the move, upgrade to 3.9 and follow Kafka's migration to KRaft. Or move to a second cluster, which starts on KRaft."
  - severity: NOTE
    subject: leaders
    message: "The active controller elects preferred leaders by itself every 300 s, up to 1000 at once (auto.leader.rebalance.enable). While partitions move, it may elect leaders on new brokers before Convoy does so one by one, and many producers wait at the same time."
    remedy: "To avoid this, set auto.leader.rebalance.enable=false on the old controllers and restart them one by one before the move. Kafka cannot change it while they run. New brokers take the setting over as it is."
  - severity: NOTE
    subject: producers
    message: "Old brokers run with replica.fetch.backoff.ms=1000 and replica.fetch.wait.max.ms=500. While leaders are elected, producers with acks=all wait for them: one to two and a half seconds at most were measured with Kafka's defaults (1000, 500), more than a second even with one partition at a time."
    remedy: "If you can restart them before the move, do so one by one with replica.fetch.backoff.ms=50 and replica.fetch.wait.max.ms=100: then 0.3 s were measured. Otherwise expect these waits."
  - severity: WARNING
    subject: acks
    message: "Every partition changes its leader, and producers with acks=1 or acks=0 can lose records at each change without an error. acks=1 is the default of Java clients before 3.0. Brokers do not report a producer's acks, and the loss does not show in offsets."
    remedy: Have every producer that must not lose records use acks=all before partitions move.
  - severity: WARNING
    subject: network
    message: "Clients use the brokers of kafka_new as soon as the first partition moves, long before the cutover. A client that cannot reach, resolve and trust them stops until Convoy has moved the leaders back. Convoy can miss clients that are rarely active, consumers without a group and producers without idempotence."
    remedy: "Before the run, check firewalls, name resolution and trust stores from every client network. Watch the applications while partitions move, and roll back if they fail."
  - severity: NOTE
    subject: clients
    message: "A running client keeps working with an old bootstrap list after the old brokers have stopped, but fails at its next restart. Convoy finds group members and idempotent producers that were not restarted, and clients that send requests to old brokers, but not clients that are switched off during the move."
    remedy: "When the cutover step has started, change bootstrap.servers of every client and restart it."
facts:
  - name: observed
    value: "yes"
    weight: BINDING
  - name: target.kafka-new-1
    value: kafka_new-r1 127.31.2.1
    weight: BINDING
  - name: target.kafka-new-2
    value: kafka_new-r2 127.31.2.2
    weight: BINDING
  - name: target.kafka-new-3
    value: kafka_new-r1 127.31.2.3
    weight: BINDING
  - name: broker.1
    value: kafka-old-1 kafka_old-r1
    weight: BINDING
  - name: broker.2
    value: kafka-old-2 kafka_old-r2
    weight: BINDING
  - name: broker.3
    value: kafka-old-3 kafka_old-r1
    weight: BINDING
  - name: cluster.id
    value: cluster
    weight: BINDING
  - name: metadata
    value: zookeeper
    weight: BINDING
  - name: zookeeper.connect
    value: "127.31.3.1:2181,127.31.3.2:2181,127.31.3.3:2181/clicks"
    weight: BINDING
  - name: zookeeper.version
    value: 3.8.4
    weight: BINDING
  - name: zookeeper.votes
    value: not handed over
    weight: BINDING
  - name: zookeeper.server.1
    value: 127.31.9.1:2888:3888:participant;127.31.9.1:2181
    weight: BINDING
steps:
  - id: 010-check-partitions
    phase: preflight
    title: Check that partitions can be moved
    apply:
      step: check-partitions
      source:
        - 1
        - 2
        - 3
    undo:
      why: This step changes nothing.
    why: "A partition that is offline, below min.insync.replicas, or being reassigned by someone else cannot be moved without risk, and the new brokers need racks enough for its replicas."
    expected: PT10S
    limit: PT15M
  - id: 015-join-networks
    phase: provision
    title: Join the old and the new network
    apply:
      step: join-networks
      flows:
        - kind: REPLICATION
          from: kafka_old
          fromHosts:
            - 127.31.1.1
            - 127.31.1.2
            - 127.31.1.3
          to: kafka_new
          toHosts:
            - 127.31.2.1
            - 127.31.2.2
            - 127.31.2.3
          port: 9092
          purpose: "replication, listener PLAINTEXT"
        - kind: REPLICATION
          from: kafka_new
          fromHosts:
            - 127.31.2.1
            - 127.31.2.2
            - 127.31.2.3
          to: kafka_old
          toHosts:
            - 127.31.1.1
            - 127.31.1.2
            - 127.31.1.3
          port: 9092
          purpose: "replication, listener PLAINTEXT"
        - kind: COORDINATION
          from: kafka_new
          fromHosts:
            - 127.31.2.1
            - 127.31.2.2
            - 127.31.2.3
          to: new ZooKeeper
          toHosts:
            - 127.31.3.1
            - 127.31.3.2
            - 127.31.3.3
          port: 2181
          purpose: ZooKeeper clients
        - kind: COORDINATION
          from: Convoy
          fromHosts: []
          to: new ZooKeeper
          toHosts:
            - 127.31.3.1
            - 127.31.3.2
            - 127.31.3.3
          port: 2181
          purpose: ZooKeeper clients
        - kind: COORDINATION
          from: Convoy
          fromHosts: []
          to: old ZooKeeper
          toHosts:
            - 127.31.9.1
          port: 2181
          purpose: ZooKeeper clients
        - kind: COORDINATION
          from: new ZooKeeper
          fromHosts:
            - 127.31.3.1
            - 127.31.3.2
            - 127.31.3.3
          to: old ZooKeeper
          toHosts:
            - 127.31.9.1
          port: 2888
          purpose: ZooKeeper quorum
        - kind: COORDINATION
          from: new ZooKeeper
          fromHosts:
            - 127.31.3.1
            - 127.31.3.2
            - 127.31.3.3
          to: old ZooKeeper
          toHosts:
            - 127.31.9.1
          port: 3888
          purpose: ZooKeeper election
        - kind: COORDINATION
          from: old ZooKeeper
          fromHosts:
            - 127.31.9.1
          to: new ZooKeeper
          toHosts:
            - 127.31.3.1
            - 127.31.3.2
            - 127.31.3.3
          port: 2888
          purpose: ZooKeeper quorum
        - kind: COORDINATION
          from: new ZooKeeper
          fromHosts:
            - 127.31.3.1
            - 127.31.3.2
            - 127.31.3.3
          to: new ZooKeeper
          toHosts:
            - 127.31.3.1
            - 127.31.3.2
            - 127.31.3.3
          port: 2888
          purpose: ZooKeeper quorum
        - kind: COORDINATION
          from: old ZooKeeper
          fromHosts:
            - 127.31.9.1
          to: new ZooKeeper
          toHosts:
            - 127.31.3.1
            - 127.31.3.2
            - 127.31.3.3
          port: 3888
          purpose: ZooKeeper election
        - kind: COORDINATION
          from: new ZooKeeper
          fromHosts:
            - 127.31.3.1
            - 127.31.3.2
            - 127.31.3.3
          to: new ZooKeeper
          toHosts:
            - 127.31.3.1
            - 127.31.3.2
            - 127.31.3.3
          port: 3888
          purpose: ZooKeeper election
        - kind: REPLICATION
          from: kafka_new
          fromHosts:
            - 127.31.2.1
            - 127.31.2.2
            - 127.31.2.3
          to: kafka_new
          toHosts:
            - 127.31.2.1
            - 127.31.2.2
            - 127.31.2.3
          port: 9092
          purpose: "replication, listener PLAINTEXT"
        - kind: CLIENT
          from: clients
          fromHosts: []
          to: kafka_new
          toHosts:
            - 127.31.2.1
            - 127.31.2.2
            - 127.31.2.3
          port: 9092
          purpose: listener PLAINTEXT
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: kafka_old
          toHosts:
            - 127.31.1.1
            - 127.31.1.2
            - 127.31.1.3
          port: 9092
          purpose: Kafka's admin API
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: kafka_new
          toHosts:
            - 127.31.2.1
            - 127.31.2.2
            - 127.31.2.3
          port: 9092
          purpose: Kafka's admin API
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: kafka_old
          toHosts:
            - 127.31.1.1
            - 127.31.1.2
            - 127.31.1.3
          port: 7199
          purpose: JMX
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: kafka_new
          toHosts:
            - 127.31.2.1
            - 127.31.2.2
            - 127.31.2.3
          port: 7199
          purpose: JMX
      copyBytes: 1073741824
    undo:
      why: This step changes nothing.
    why: Open these connections before the run; convoy network exports them as a firewall request. A provisioner that can probe tests them before a new node starts.
    expected: PT1M
    limit: PT15M
  - id: 020-provision-zookeeper
    phase: provision
    title: Start 3 ZooKeeper servers of kafka_new
    apply:
      step: provision-nodes
      datacenter: kafka_new
      software: zookeeper
      version: 3.8.4
      nodes:
        - name: zookeeper-2
          rack: kafka_new
          address: 127.31.3.1
          number: 2
        - name: zookeeper-3
          rack: kafka_new
          address: 127.31.3.2
          number: 3
        - name: zookeeper-4
          rack: kafka_new
          address: 127.31.3.3
          number: 4
      settings:
        "4lw.commands.whitelist": "conf,mntr,srvr"
        admin.enableServer: "false"
        initLimit: "10"
        peerType: observer
        server.1: 127.31.9.1:2888:3888:participant;127.31.9.1:2181
        server.2: 127.31.3.1:2888:3888:observer;127.31.3.1:2181
        server.3: 127.31.3.2:2888:3888:observer;127.31.3.2:2181
        server.4: 127.31.3.3:2888:3888:observer;127.31.3.3:2181
        standaloneEnabled: "false"
        syncLimit: "5"
        tickTime: "2000"
    undo:
      step:
        step: retire-nodes
        datacenter: kafka_new
        software: zookeeper
        version: 3.8.4
        nodes:
          - name: zookeeper-2
            rack: kafka_new
            address: 127.31.3.1
            number: 2
          - name: zookeeper-3
            rack: kafka_new
            address: 127.31.3.2
            number: 3
          - name: zookeeper-4
            rack: kafka_new
            address: 127.31.3.3
            number: 4
      why: The observers are deleted; the ensemble does not need them.
    why: "As observers they have no vote, and the existing servers need no change and no restart. The new brokers use only them, so that the old servers are not needed in the end."
    expected: PT3M
    limit: PT15M
  - id: 030-join-zookeeper
    phase: provision
    title: Wait until the ZooKeeper servers of kafka_new have caught up
    apply:
      step: join-observers
      datacenter: kafka_new
      servers:
        - id: 2
          node: zookeeper-2
          endpoint: 127.31.3.1:2181
        - id: 3
          node: zookeeper-3
          endpoint: 127.31.3.2:2181
        - id: 4
          node: zookeeper-4
          endpoint: 127.31.3.3:2181
      voters:
        - 127.31.9.1:2181
      settings:
        "4lw.commands.whitelist": "conf,mntr,srvr"
        admin.enableServer: "false"
        initLimit: "10"
        peerType: observer
        server.1: 127.31.9.1:2888:3888:participant;127.31.9.1:2181
        server.2: 127.31.3.1:2888:3888:observer;127.31.3.1:2181
        server.3: 127.31.3.2:2888:3888:observer;127.31.3.2:2181
        server.4: 127.31.3.3:2888:3888:observer;127.31.3.3:2181
        standaloneEnabled: "false"
        syncLimit: "5"
        tickTime: "2000"
    undo:
      why: This step changes nothing.
    why: "A broker that starts with a lagging server would see outdated metadata. Convoy also compares the servers' effective settings with the plan, while a correction is still cheap."
    expected: PT1M
    limit: PT15M
  - id: 040-provision-kafka_new
    phase: provision
    title: Start 3 brokers of kafka_new
    apply:
      step: provision-nodes
      datacenter: kafka_new
      software: kafka
      version: 3.9.2
      nodes:
        - name: kafka-new-1
          rack: kafka_new-r1
          address: 127.31.2.1
          number: 4
        - name: kafka-new-2
          rack: kafka_new-r2
          address: 127.31.2.2
          number: 5
        - name: kafka-new-3
          rack: kafka_new-r1
          address: 127.31.2.3
          number: 6
      settings:
        advertised.listeners: "PLAINTEXT://${node.address}:9092"
        default.replication.factor: "3"
        inter.broker.listener.name: PLAINTEXT
        listener.security.protocol.map: PLAINTEXT:PLAINTEXT
        listeners: "PLAINTEXT://${node.address}:9092"
        replica.fetch.backoff.ms: "50"
        replica.fetch.wait.max.ms: "100"
        zookeeper.connect: "127.31.3.1:2181,127.31.3.2:2181,127.31.3.3:2181/clicks"
        zookeeper.session.timeout.ms: "18000"
      nodeSettings:
        kafka-new-1:
          broker.id: "4"
          broker.rack: kafka_new-r1
        kafka-new-2:
          broker.id: "5"
          broker.rack: kafka_new-r2
        kafka-new-3:
          broker.id: "6"
          broker.rack: kafka_new-r1
    undo:
      step:
        step: retire-nodes
        datacenter: kafka_new
        software: kafka
        version: 3.9.2
        nodes:
          - name: kafka-new-1
            rack: kafka_new-r1
            address: 127.31.2.1
            number: 4
          - name: kafka-new-2
            rack: kafka_new-r2
            address: 127.31.2.2
            number: 5
          - name: kafka-new-3
            rack: kafka_new-r1
            address: 127.31.2.3
            number: 6
        ports:
          PLAINTEXT: 9092
      why: The new brokers are deleted; they hold no data any more.
    why: "They get the listeners and settings of the old ones. A broker without the listener that brokers use between each other starts, but breaks the controller."
    expected: PT3M
    limit: PT15M
  - id: 050-join-kafka_new
    phase: provision
    title: Check the brokers of kafka_new and their settings
    apply:
      step: join-brokers
      datacenter: kafka_new
      brokers:
        - id: 4
          node: kafka-new-1
          rack: kafka_new-r1
        - id: 5
          node: kafka-new-2
          rack: kafka_new-r2
        - id: 6
          node: kafka-new-3
          rack: kafka_new-r1
      settings:
        advertised.listeners: "PLAINTEXT://${node.address}:9092"
        listener.security.protocol.map: PLAINTEXT:PLAINTEXT
        listeners: "PLAINTEXT://${node.address}:9092"
        replica.fetch.backoff.ms: "50"
        replica.fetch.wait.max.ms: "100"
        zookeeper.connect: "127.31.3.1:2181,127.31.3.2:2181,127.31.3.3:2181/clicks"
        zookeeper.session.timeout.ms: "18000"
    undo:
      why: This step changes nothing. Brokers are unregistered when they are deleted.
    why: "A broker applies its own settings to the partitions that it gets. With a shorter retention it would delete records, without the authorizer it would let every client in, and in the wrong rack it would break the placement of replicas."
    expected: PT1M
    limit: PT15M
  - id: 055-prove-replication
    phase: partitions
    title: Prove that old and new brokers can copy from each other
    apply:
      step: prove-replication
      source:
        - id: 1
          node: kafka-old-1
          rack: kafka_old-r1
        - id: 2
          node: kafka-old-2
          rack: kafka_old-r2
        - id: 3
          node: kafka-old-3
          rack: kafka_old-r1
      destination:
        - id: 4
          node: kafka-new-1
          rack: kafka_new-r1
        - id: 5
          node: kafka-new-2
          rack: kafka_new-r2
        - id: 6
          node: kafka-new-3
          rack: kafka_new-r1
    undo:
      step:
        step: delete-probe-topic
      why: The probe topic is deleted.
    why: "A broker joins and copies with outgoing connections alone. If its own port is closed, every partition that it leads stops accepting writes."
    expected: PT10S
    limit: PT15M
  - id: 056-delete-probe-topic
    phase: partitions
    title: Delete the probe topic
    apply:
      step: delete-probe-topic
    undo:
      why: It held only Convoy's own records.
    why: "It has a replica on every broker, so it could not be moved."
    expected: PT10S
    limit: PT15M
  - id: 057-confirm-new-brokers
    phase: partitions
    title: Confirm that clients can use the brokers of kafka_new
    apply:
      step: gate
      question: "Can every client resolve the names of the brokers of kafka_new, reach their ports, and trust their certificates?"
    undo:
      why: This step changes nothing.
    why: "Running clients follow each new leader at once, whatever their bootstrap list says. The question lists the new endpoints, their certificates' issuers and the hosts of the known consumers."
    expected: PT15M
    limit: PT168H
  - id: 060-measure-before
    phase: partitions
    title: Record offsets before the move
    apply:
      step: measure-offsets
      datacenters: []
      baseline: true
    undo:
      step:
        step: measure-offsets
        datacenters: []
        baseline: false
      why: The offsets after the rollback are recorded for the evidence.
    why: The evidence compares them with the offsets after the move.
    expected: PT10S
    limit: PT15M
  - id: 070-move-partitions
    phase: partitions
    title: Move every partition to kafka_new
    apply:
      step: move-partitions
      source:
        - 1
        - 2
        - 3
      destination:
        - 4
        - 5
        - 6
      crossesOnce: true
      batch: 3
    undo:
      step:
        step: move-partitions
        source:
          - 4
          - 5
          - 6
        destination:
          - 1
          - 2
          - 3
        crossesOnce: true
        batch: 3
      why: Every partition returns to the brokers where it was. Dropped replicas are copied back.
    why: "One replica of each partition crosses the link and becomes leader; the others copy from it locally. This sends a third of the bytes over the link. Up to 3 partitions at a time per broker keep producers' longest wait near half a second, except while leaders are elected; a replica is dropped only when min.insync.replicas others are in sync."
    expected: PT1M51S
    limit: PT15M
  - id: 080-name-clients
    phase: cutover
    title: Make brokers count requests per client id
    apply:
      step: name-clients
      named: true
    undo:
      step:
        step: name-clients
        named: false
      why: The quota is removed.
    why: "Brokers do so as soon as any client id has a quota. Convoy sets one for its own client id, so high that it is never reached. It limits no client."
    expected: PT10S
    limit: PT15M
  - id: 090-cutover
    phase: cutover
    title: Move the clients' bootstrap.servers from kafka_old to kafka_new
    apply:
      step: leave-clients
      datacenter: kafka_old
      brokers:
        - id: 1
          node: kafka-old-1
          rack: kafka_old-r1
        - id: 2
          node: kafka-old-2
          rack: kafka_old-r2
        - id: 3
          node: kafka-old-3
          rack: kafka_old-r1
      quiet: PT10S
    undo:
      step:
        step: gate
        question: "Does bootstrap.servers of every client name brokers of kafka_old, and none of kafka_new?"
      why: "Both lists work until the old brokers stop. After a rollback, clients need the old list again."
    why: "Running clients have followed the leaders automatically. But a client that restarts first uses its bootstrap list, and kafka_old is about to stop. Give every client a list with brokers of kafka_new and restart it. Convoy lists the clients that have not restarted since this step began, and every client that it sees sending a request to kafka_old."
    expected: PT15M20S
    limit: PT168H
  - id: 100-measure-after
    phase: cutover
    title: Compare offsets with those before the move
    apply:
      step: measure-offsets
      datacenters: []
      baseline: false
    undo:
      why: This step changes nothing.
    why: "The evidence then shows each start offset that advanced and each end offset that went back, before the old brokers are deleted."
    expected: PT10S
    limit: PT15M
  - id: 110-point-of-no-return
    phase: point of no return
    title: Give up the brokers of kafka_old
    apply:
      step: point-of-no-return
      statement: From here on the brokers of kafka_old are stopped and their disks are deleted. A client that is switched off now must not come back with only their addresses.
    undo:
      why: This is the point of no return.
    why: "Their partitions have moved, but going back would mean creating the brokers again."
    expected: PT15M
    limit: PT168H
  - id: 120-retire-kafka_old
    phase: retirement
    title: Stop the brokers of kafka_old
    apply:
      step: retire-nodes
      datacenter: kafka_old
      software: kafka
      version: 3.9.2
      nodes:
        - name: kafka-old-1
          rack: kafka_old-r1
          address: 127.31.1.1
          number: 1
        - name: kafka-old-2
          rack: kafka_old-r2
          address: 127.31.1.2
          number: 2
        - name: kafka-old-3
          rack: kafka_old-r1
          address: 127.31.1.3
          number: 3
      ports:
        PLAINTEXT: 9092
    undo:
      why: The point of no return has been passed.
    why: "Right before they stop, Convoy checks again for replicas and for clients, and first moves partitions that were created in the meantime."
    expected: PT3M
    limit: PT15M
  - id: 130-leave-kafka_old
    phase: retirement
    title: Check that the brokers of kafka_old have left
    apply:
      step: leave-brokers
      datacenter: kafka_old
      brokers:
        - id: 1
          node: kafka-old-1
          rack: kafka_old-r1
        - id: 2
          node: kafka-old-2
          rack: kafka_old-r2
        - id: 3
          node: kafka-old-3
          rack: kafka_old-r1
      zookeeper: true
    undo:
      why: The point of no return has been passed.
    why: "A stopped broker that is still registered counts when topics are created, and shows up as down."
    expected: PT10S
    limit: PT15M
  - id: 140-forget-clients
    phase: retirement
    title: Remove Convoy's client quota
    apply:
      step: name-clients
      named: false
    undo:
      why: The point of no return has been passed.
    why: It was needed only to see the clients of the old brokers.
    expected: PT10S
    limit: PT15M
  - id: 150-fork-zookeeper
    phase: separation
    title: Make the ZooKeeper servers of kafka_new a separate ensemble
    apply:
      step: fork-metadata
      datacenter: kafka_new
      version: 3.8.4
      servers:
        - id: 2
          node: zookeeper-2
          endpoint: 127.31.3.1:2181
        - id: 3
          node: zookeeper-3
          endpoint: 127.31.3.2:2181
        - id: 4
          node: zookeeper-4
          endpoint: 127.31.3.3:2181
      settings:
        "4lw.commands.whitelist": "conf,mntr,srvr"
        admin.enableServer: "false"
        initLimit: "10"
        server.2: 127.31.3.1:2888:3888:participant;127.31.3.1:2181
        server.3: 127.31.3.2:2888:3888:participant;127.31.3.2:2181
        server.4: 127.31.3.3:2888:3888:participant;127.31.3.3:2181
        standaloneEnabled: "false"
        syncLimit: "5"
        tickTime: "2000"
      connect: "127.31.3.1:2181,127.31.3.2:2181,127.31.3.3:2181/clicks"
      brokers:
        - 4
        - 5
        - 6
    undo:
      why: The point of no return has been passed.
    why: "The observers restart as an ensemble without the old servers. The first one serves the brokers until the others are ready, so the brokers lose ZooKeeper only during its restart. The old ensemble is not touched: it stays for views."
    expected: PT1M
    limit: PT15M
  - id: 160-clean-zookeeper
    phase: separation
    title: Delete the data of other clusters from the new ensemble
    apply:
      step: clean-metadata
      servers:
        - id: 2
          node: zookeeper-2
          endpoint: 127.31.3.1:2181
        - id: 3
          node: zookeeper-3
          endpoint: 127.31.3.2:2181
        - id: 4
          node: zookeeper-4
          endpoint: 127.31.3.3:2181
      others:
        - 127.31.9.1:2181
      chroot: /clicks
    undo:
      why: Only copies are deleted; the old ensemble holds the originals.
    why: The observers have copied all data of the old ensemble. Nothing is deleted before a test write on each side has shown that it does not reach the other side.
    expected: PT1M
    limit: PT15M
overview:
  before:
    - name: kafka_old
      place: lab loopback
      machines: 3 nodes
  after:
    - name: kafka_new
      place: lab elsewhere
      machines: 3 nodes
  data:
    - name: payments
      size: 4GiB

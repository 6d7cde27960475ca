apiVersion: convoy/v1
kind: ChangePlan
fleet: demo-kafka
cluster: payments
strategy: kafka-shared-cluster
summary: "The brokers of dc_new join the cluster beside those of dc_old and take over every partition, and their controllers or ZooKeeper servers take over the metadata. Then the clients' bootstrap servers change, and dc_old leaves. It stays one cluster all the time: records keep their order and groups keep their offsets. Until the point of no return every step can be rolled back."
findings:
  - severity: NOTE
    subject: disks
    message: With today's data each new broker will hold up to 2GiB of replicas.
    remedy: Give them disks with room to grow. Convoy checks their free space before and while partitions move.
  - severity: WARNING
    subject: upgrades
    message: "Deleted controllers stay registered below metadata.version 4.4, also after a rollback. Kafka then refuses a metadata.version above their release."
    remedy: "At the next upgrade, briefly run an empty controller of the newer release under each deleted id. The aftercare item old-controllers has the steps."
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
    message: "Clients use the brokers of dc_new as soon as the first partition moves, long before the cutover. A client that cannot reach, resolve and trust them stops until Convoy has moved the leaders back. Convoy can miss clients that are rarely active, consumers without a group and producers without idempotence."
    remedy: "Before the run, check firewalls, name resolution and trust stores from every client network. Watch the applications while partitions move, and roll back if they fail."
  - severity: NOTE
    subject: clients
    message: "A running client keeps working with an old bootstrap list after the old brokers have stopped, but fails at its next restart. Convoy finds group members and idempotent producers that were not restarted, and clients that send requests to old brokers, but not clients that are switched off during the move."
    remedy: "When the cutover step has started, change bootstrap.servers of every client and restart it."
facts:
  - name: observed
    value: "yes"
    weight: BINDING
  - name: target.dc-new-1
    value: dc_new-r1 127.21.2.1
    weight: BINDING
  - name: target.dc-new-2
    value: dc_new-r2 127.21.2.2
    weight: BINDING
  - name: target.dc-new-3
    value: dc_new-r3 127.21.2.3
    weight: BINDING
  - name: target.throttle
    value: 20MiB a second
    weight: BINDING
  - name: broker.1
    value: dc-old-1 dc_old-r1
    weight: BINDING
  - name: broker.2
    value: dc-old-2 dc_old-r2
    weight: BINDING
  - name: broker.3
    value: dc-old-3 dc_old-r3
    weight: BINDING
  - name: cluster.id
    value: cluster
    weight: BINDING
  - name: metadata
    value: kraft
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
          from: dc_old
          fromHosts:
            - 127.21.1.1
            - 127.21.1.2
            - 127.21.1.3
          to: dc_new
          toHosts:
            - 127.21.2.1
            - 127.21.2.2
            - 127.21.2.3
          port: 9092
          purpose: "replication, listener PLAINTEXT"
        - kind: REPLICATION
          from: dc_new
          fromHosts:
            - 127.21.2.1
            - 127.21.2.2
            - 127.21.2.3
          to: dc_old
          toHosts:
            - 127.21.1.1
            - 127.21.1.2
            - 127.21.1.3
          port: 9092
          purpose: "replication, listener PLAINTEXT"
        - kind: COORDINATION
          from: dc_new
          fromHosts:
            - 127.21.2.1
            - 127.21.2.2
            - 127.21.2.3
          to: dc_old
          toHosts:
            - 127.21.1.1
            - 127.21.1.2
            - 127.21.1.3
          port: 9093
          purpose: KRaft
        - kind: COORDINATION
          from: dc_old
          fromHosts:
            - 127.21.1.1
            - 127.21.1.2
            - 127.21.1.3
          to: dc_new
          toHosts:
            - 127.21.2.1
            - 127.21.2.2
            - 127.21.2.3
          port: 9093
          purpose: KRaft
        - kind: COORDINATION
          from: dc_new
          fromHosts:
            - 127.21.2.1
            - 127.21.2.2
            - 127.21.2.3
          to: dc_new
          toHosts:
            - 127.21.2.1
            - 127.21.2.2
            - 127.21.2.3
          port: 9093
          purpose: KRaft
        - kind: REPLICATION
          from: dc_new
          fromHosts:
            - 127.21.2.1
            - 127.21.2.2
            - 127.21.2.3
          to: dc_new
          toHosts:
            - 127.21.2.1
            - 127.21.2.2
            - 127.21.2.3
          port: 9092
          purpose: "replication, listener PLAINTEXT"
        - kind: CLIENT
          from: clients
          fromHosts: []
          to: dc_new
          toHosts:
            - 127.21.2.1
            - 127.21.2.2
            - 127.21.2.3
          port: 9092
          purpose: listener PLAINTEXT
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_old
          toHosts:
            - 127.21.1.1
            - 127.21.1.2
            - 127.21.1.3
          port: 9092
          purpose: Kafka's admin API
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_new
          toHosts:
            - 127.21.2.1
            - 127.21.2.2
            - 127.21.2.3
          port: 9092
          purpose: Kafka's admin API
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_old
          toHosts:
            - 127.21.1.1
            - 127.21.1.2
            - 127.21.1.3
          port: 7199
          purpose: JMX
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_new
          toHosts:
            - 127.21.2.1
            - 127.21.2.2
            - 127.21.2.3
          port: 7199
          purpose: JMX
      copyBytes: 2147483648
    undo:
      why: This step changes nothing.
    why: Open these connections before the run; convoy network exports them as a firewall request. A provisioner that can probe tests them before a new node starts.
    expected: PT1M
    limit: PT15M
  - id: 020-provision-dc_new
    phase: provision
    title: Start 3 brokers of dc_new
    apply:
      step: provision-nodes
      datacenter: dc_new
      software: kafka
      version: 4.3.1
      nodes:
        - name: dc-new-1
          rack: dc_new-r1
          address: 127.21.2.1
          number: 4
        - name: dc-new-2
          rack: dc_new-r2
          address: 127.21.2.2
          number: 5
        - name: dc-new-3
          rack: dc_new-r3
          address: 127.21.2.3
          number: 6
      settings:
        advertised.listeners: "PLAINTEXT://${node.address}:9092,CONTROLLER://${node.address}:9093"
        cluster.id: cluster
        controller.listener.names: CONTROLLER
        controller.quorum.bootstrap.servers: "127.21.1.1:9093,127.21.1.2:9093,127.21.1.3:9093,127.21.2.1:9093,127.21.2.2:9093,127.21.2.3:9093"
        default.replication.factor: "3"
        inter.broker.listener.name: PLAINTEXT
        listener.security.protocol.map: "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"
        listeners: "PLAINTEXT://${node.address}:9092,CONTROLLER://${node.address}:9093"
        min.insync.replicas: "2"
        process.roles: "broker,controller"
        replica.fetch.backoff.ms: "50"
        replica.fetch.wait.max.ms: "100"
      nodeSettings:
        dc-new-1:
          broker.rack: dc_new-r1
        dc-new-2:
          broker.rack: dc_new-r2
        dc-new-3:
          broker.rack: dc_new-r3
    undo:
      step:
        step: retire-nodes
        datacenter: dc_new
        software: kafka
        version: 4.3.1
        nodes:
          - name: dc-new-1
            rack: dc_new-r1
            address: 127.21.2.1
            number: 4
          - name: dc-new-2
            rack: dc_new-r2
            address: 127.21.2.2
            number: 5
          - name: dc-new-3
            rack: dc_new-r3
            address: 127.21.2.3
            number: 6
        ports:
          CONTROLLER: 9093
          PLAINTEXT: 9092
      why: The new brokers are deleted; they hold no data any more.
    why: "They get the listeners and settings of the old ones. A broker without the listener that brokers use between each other starts, but breaks the controller."
    expected: PT3M
    limit: PT15M
  - id: 030-join-dc_new
    phase: provision
    title: Check the brokers of dc_new and their settings
    apply:
      step: join-brokers
      datacenter: dc_new
      brokers:
        - id: 4
          node: dc-new-1
          rack: dc_new-r1
        - id: 5
          node: dc-new-2
          rack: dc_new-r2
        - id: 6
          node: dc-new-3
          rack: dc_new-r3
      settings:
        advertised.listeners: "PLAINTEXT://${node.address}:9092"
        inter.broker.listener.name: PLAINTEXT
        listener.security.protocol.map: "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"
        listeners: "PLAINTEXT://${node.address}:9092"
        replica.fetch.backoff.ms: "50"
        replica.fetch.wait.max.ms: "100"
    undo:
      why: This step changes nothing. Brokers are unregistered when they are deleted.
    why: "A broker applies its own settings to the partitions that it gets. With a shorter retention it would delete records, without the authorizer it would let every client in, and in the wrong rack it would break the placement of replicas."
    expected: PT1M
    limit: PT15M
  - id: 035-prove-replication
    phase: partitions
    title: Prove that old and new brokers can copy from each other
    apply:
      step: prove-replication
      source:
        - id: 1
          node: dc-old-1
          rack: dc_old-r1
        - id: 2
          node: dc-old-2
          rack: dc_old-r2
        - id: 3
          node: dc-old-3
          rack: dc_old-r3
      destination:
        - id: 4
          node: dc-new-1
          rack: dc_new-r1
        - id: 5
          node: dc-new-2
          rack: dc_new-r2
        - id: 6
          node: dc-new-3
          rack: dc_new-r3
    undo:
      step:
        step: delete-probe-topic
      why: The probe topic is deleted.
    why: "A broker joins and copies with outgoing connections alone. If its own port is closed, every partition that it leads stops accepting writes."
    expected: PT10S
    limit: PT15M
  - id: 036-delete-probe-topic
    phase: partitions
    title: Delete the probe topic
    apply:
      step: delete-probe-topic
    undo:
      why: It held only Convoy's own records.
    why: "It has a replica on every broker, so it could not be moved."
    expected: PT10S
    limit: PT15M
  - id: 037-confirm-new-brokers
    phase: partitions
    title: Confirm that clients can use the brokers of dc_new
    apply:
      step: gate
      question: "Can every client resolve the names of the brokers of dc_new, reach their ports, and trust their certificates?"
    undo:
      why: This step changes nothing.
    why: "Running clients follow each new leader at once, whatever their bootstrap list says. The question lists the new endpoints, their certificates' issuers and the hosts of the known consumers."
    expected: PT15M
    limit: PT168H
  - id: 040-measure-before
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
  - id: 050-move-partitions
    phase: partitions
    title: Move every partition to dc_new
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
      throttleBytesPerSecond: 20971520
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
        throttleBytesPerSecond: 20971520
      why: Every partition returns to the brokers where it was. Dropped replicas are copied back.
    why: "One replica of each partition crosses the link and becomes leader; the others copy from it locally. This sends a third of the bytes over the link. Up to 3 partitions at a time per broker keep producers' longest wait near half a second, except while leaders are elected; a replica is dropped only when min.insync.replicas others are in sync. Each broker uses at most 20MiB a second for copies from the old brokers, so that clients keep the rest: less while other partitions lag, and up to twice as much while clients write so fast that a copy would never end. Copies between the new brokers are not throttled."
    expected: PT2M4S
    limit: PT15M
  - id: 060-share-votes
    phase: controllers
    title: Add the controllers of dc_new as voters
    apply:
      step: move-controllers
      voters:
        - 1
        - 2
        - 3
        - 4
        - 5
        - 6
    undo:
      step:
        step: move-controllers
        voters:
          - 1
          - 2
          - 3
      why: "The new controllers lose their votes, one at a time."
    why: "One voter at a time, so that two separate majorities can never form. The old controllers keep their votes while the old brokers run, because these find the active controller only through them."
    expected: PT1M
    limit: PT15M
  - id: 070-name-clients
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
  - id: 080-cutover
    phase: cutover
    title: Move the clients' bootstrap.servers from dc_old to dc_new
    apply:
      step: leave-clients
      datacenter: dc_old
      brokers:
        - id: 1
          node: dc-old-1
          rack: dc_old-r1
        - id: 2
          node: dc-old-2
          rack: dc_old-r2
        - id: 3
          node: dc-old-3
          rack: dc_old-r3
      quiet: PT10S
    undo:
      step:
        step: gate
        question: "Does bootstrap.servers of every client name brokers of dc_old, and none of dc_new?"
      why: "Both lists work until the old brokers stop. After a rollback, clients need the old list again."
    why: "Running clients have followed the leaders automatically. But a client that restarts first uses its bootstrap list, and dc_old is about to stop. Give every client a list with brokers of dc_new and restart it. Convoy lists the clients that have not restarted since this step began, and every client that it sees sending a request to dc_old."
    expected: PT15M20S
    limit: PT168H
  - id: 090-measure-after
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
  - id: 100-point-of-no-return
    phase: point of no return
    title: Give up the brokers of dc_old
    apply:
      step: point-of-no-return
      statement: From here on the brokers of dc_old are stopped and their disks are deleted. A client that is switched off now must not come back with only their addresses.
    undo:
      why: This is the point of no return.
    why: "Their partitions have moved, but going back would mean creating the brokers again."
    expected: PT15M
    limit: PT168H
  - id: 110-retire-dc_old
    phase: retirement
    title: Stop the brokers of dc_old
    apply:
      step: retire-nodes
      datacenter: dc_old
      software: kafka
      version: 4.3.1
      nodes:
        - name: dc-old-1
          rack: dc_old-r1
          address: 127.21.1.1
          number: 1
        - name: dc-old-2
          rack: dc_old-r2
          address: 127.21.1.2
          number: 2
        - name: dc-old-3
          rack: dc_old-r3
          address: 127.21.1.3
          number: 3
      ports:
        CONTROLLER: 9093
        PLAINTEXT: 9092
    undo:
      why: The point of no return has been passed.
    why: "Right before they stop, Convoy checks again for replicas and for clients, and first moves partitions that were created in the meantime. Those that vote stop one at a time, the active one last, and lose their votes (kafka-metadata-quorum.sh remove-controller) before they are deleted."
    expected: PT3M
    limit: PT15M
  - id: 120-leave-dc_old
    phase: retirement
    title: Unregister the brokers of dc_old
    apply:
      step: leave-brokers
      datacenter: dc_old
      brokers:
        - id: 1
          node: dc-old-1
          rack: dc_old-r1
        - id: 2
          node: dc-old-2
          rack: dc_old-r2
        - id: 3
          node: dc-old-3
          rack: dc_old-r3
    undo:
      why: The point of no return has been passed.
    why: "A stopped broker that is still registered counts when topics are created, and shows up as down."
    expected: PT10S
    limit: PT15M
  - id: 130-forget-clients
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
overview:
  before:
    - name: dc_old
      place: lab here
      machines: 3 nodes
  after:
    - name: dc_new
      place: lab elsewhere
      machines: 3 nodes
  data:
    - name: payments
      size: 8GiB

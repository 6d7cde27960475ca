apiVersion: convoy/v1
kind: ChangePlan
fleet: demo
cluster: orders
strategy: cassandra-add-datacenter
summary: "Datacenter dc_new (3 nodes, lab loopback) joins cluster orders beside dc_old (3 nodes). It gets every keyspace, is filled from dc_old and compared with it. Then the clients move, Convoy checks that none is left, and dc_old leaves. Until then both datacenters serve requests and every step can be rolled back."
findings:
  - severity: WARNING
    subject: quiet time
    message: "Convoy lists only the clients that are connected now, and takes a few seconds without a request as the sign that all have moved. It misses a periodic job that does not run before the old replicas are withdrawn."
    remedy: Set target.clientsQuiet to the period of the slowest job.
  - severity: NOTE
    subject: keyspace system_distributed
    message: "It is on SimpleStrategy, which ignores datacenters."
    remedy: "Nothing to do: the plan changes it to NetworkTopologyStrategy{dc_old=3} before any node joins; every row stays on the nodes where it is."
  - severity: NOTE
    subject: keyspace system_traces
    message: "It is on SimpleStrategy, which ignores datacenters."
    remedy: "Nothing to do: the plan changes it to NetworkTopologyStrategy{dc_old=2} before any node joins; every row stays on the nodes where it is."
  - severity: NOTE
    subject: keyspace archive
    message: "It is on SimpleStrategy, which ignores datacenters."
    remedy: "Nothing to do: the plan changes it to NetworkTopologyStrategy{dc_old=3} before any node joins; every row stays on the nodes where it is."
  - severity: NOTE
    subject: deleted rows
    message: "Deleted rows can come back in archive, customers, orders, scratch, witness if a replica missed their deletion and was not repaired within gc_grace_seconds. The copy brings such a row to a new replica. Like any quorum read, the sample can spread it in dc_old."
    remedy: "The move needs no repair first, and a repair would bring the same rows back. If deletions must hold, have the application repeat them."
  - severity: NOTE
    subject: client application/java
    message: "Driver: DataStax Java driver. Convoy cannot see its local datacenter or its contact points."
    remedy: "Before the run, have its owner check that it names dc_old as its local datacenter. At the cutover both change to dc_new."
  - severity: NOTE
    subject: settings
    message: "The new nodes inherit the old ones' settings, except for addresses, paths and the sizes that Cassandra derives from heap, cores and disks (memtables, caches, compactors)."
    remedy: "If the old nodes have tuned values there, choose the new ones in target.settings."
  - severity: NOTE
    subject: seeds
    message: "The new nodes start with seeds in dc_old only, so that none can start a ring of its own."
    remedy: "When they have joined, add nodes of dc_new to the seeds of every node that stays; the first decommission waits for that."
  - severity: NOTE
    subject: roles
    message: The superuser 'convoy_admin' remains after the run.
    remedy: Drop it when Convoy no longer manages this cluster.
  - severity: NOTE
    subject: stale rows
    message: "Passes are repeated for at most 8 h before the cutover, and as long after the last pass. Where that does not suffice, moved clients can miss the writes that a later crash or lost node has kept from the new side, until the last pass has ended. A joint failure of new nodes after that pass is the cluster's own risk."
    remedy: The cutover's question names such events. Restart no node between the pass and the cutover if an application cannot tolerate stale rows.
facts:
  - name: observed
    value: "yes"
    weight: BINDING
  - name: target.dc_new
    value: "replaces dc_old, lab loopback"
    weight: BINDING
  - name: target.dc_new.r1
    value: orders-11 127.1.2.1
    weight: BINDING
  - name: target.dc_new.r2
    value: orders-12 127.1.2.2
    weight: BINDING
  - name: target.dc_new.r3
    value: orders-13 127.1.2.3
    weight: BINDING
  - name: cluster.name
    value: orders
    weight: BINDING
  - name: cluster.partitioner
    value: Murmur3Partitioner
    weight: BINDING
  - name: cluster.snitch
    value: GossipingPropertyFileSnitch
    weight: BINDING
  - name: cluster.versions
    value: 5.0.9
    weight: REVIEW
  - name: cluster.schema
    value: one version
    weight: INFORMATIVE
  - name: node.127.1.1.1
    value: dc_old r1
    weight: BINDING
  - name: node.127.1.1.2
    value: dc_old r2
    weight: BINDING
  - name: node.127.1.1.3
    value: dc_old r3
    weight: BINDING
  - name: data.dc_old
    value: at most 512MiB
    weight: INFORMATIVE
  - name: keyspace.archive.replication
    value: "SimpleStrategy{replication_factor=3}"
    weight: BINDING
  - name: keyspace.customers.replication
    value: "NetworkTopologyStrategy{dc_old=3}"
    weight: BINDING
  - name: keyspace.orders.replication
    value: "NetworkTopologyStrategy{dc_old=3}"
    weight: BINDING
  - name: keyspace.scratch.replication
    value: "NetworkTopologyStrategy{dc_old=3}"
    weight: BINDING
  - name: keyspace.system_auth.replication
    value: "NetworkTopologyStrategy{dc_old=3}"
    weight: BINDING
  - name: keyspace.system_distributed.replication
    value: "SimpleStrategy{replication_factor=3}"
    weight: BINDING
  - name: keyspace.system_traces.replication
    value: "SimpleStrategy{replication_factor=2}"
    weight: BINDING
  - name: keyspace.witness.replication
    value: "NetworkTopologyStrategy{dc_old=3}"
    weight: BINDING
  - name: superuser.convoy_admin
    value: absent
    weight: REVIEW
steps:
  - id: 010-preflight
    phase: preflight
    title: Check for blockers
    apply:
      step: preflight
      source: dc_old
      target: dc_new
    undo:
      why: This step changes nothing.
    why: "Since the review a node may have gone down, a repair may have started or schema versions may differ. Each of these would break a later step at a worse time."
    expected: PT10S
    limit: PT15M
  - id: 020-superuser-convoy_admin
    phase: safety
    title: Create the superuser convoy_admin
    apply:
      step: ensure-superuser
      role: convoy_admin
      password: env:CONVOY_CASSANDRA_PASSWORD
    undo:
      step:
        step: drop-superuser
        role: convoy_admin
      why: The role is dropped again.
    why: "The role 'cassandra' logs in with a read at QUORUM over all datacenters, so it is locked out as soon as one of them is gone. Any other superuser logs in at LOCAL_ONE or LOCAL_QUORUM."
    expected: PT5S
    limit: PT15M
  - id: 030-check-files-dc_old
    phase: safety
    title: Check the files of dc_old for damage
    apply:
      step: check-files
      datacenter: dc_old
      keyspaces:
        - system_auth
        - system_distributed
        - system_traces
        - archive
        - customers
        - orders
        - scratch
        - witness
    undo:
      why: This step changes nothing.
    why: "The nodes copy whole files without looking into them (stream_entire_sstables), so that what a disk has damaged would be damaged in dc_new as well (CASSANDRA-21694). To go without this check, switch that off in their cassandra.yaml, restart them one by one, and plan again."
    expected: PT10S
    limit: PT15M
  - id: 040-settle-system_auth
    phase: safety
    title: Set the replicas of system_auth per datacenter
    apply:
      step: set-replication
      keyspace: system_auth
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_old: 3
    undo:
      step:
        step: set-replication
        keyspace: system_auth
        replication:
          strategy: NetworkTopologyStrategy
          factors:
            dc_old: 3
      why: "Back to NetworkTopologyStrategy{dc_old=3}, once the new nodes have left. Every row is where it was."
    why: "A node that joins while system_auth is on SimpleStrategy becomes a replica of roles that it does not have, and logins fail. A rollback returns to the replication that is set here, once the new nodes have left: Cassandra refuses to remove a datacenter with active nodes from system_auth."
    expected: PT5S
    limit: PT15M
  - id: 050-settle-system_distributed
    phase: safety
    title: Set the replicas of system_distributed per datacenter
    apply:
      step: set-replication
      keyspace: system_distributed
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_old: 3
    undo:
      step:
        step: set-replication
        keyspace: system_distributed
        replication:
          strategy: SimpleStrategy
          factors:
            replication_factor: 3
      why: "Back to SimpleStrategy{replication_factor=3}, once the new nodes have left. Every row is where it was."
    why: "SimpleStrategy ignores datacenters: the first node that joins anywhere would become a replica of rows that it does not have, and reads would miss them."
    expected: PT5S
    limit: PT15M
  - id: 060-settle-system_traces
    phase: safety
    title: Set the replicas of system_traces per datacenter
    apply:
      step: set-replication
      keyspace: system_traces
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_old: 2
    undo:
      step:
        step: set-replication
        keyspace: system_traces
        replication:
          strategy: SimpleStrategy
          factors:
            replication_factor: 2
      why: "Back to SimpleStrategy{replication_factor=2}, once the new nodes have left. Every row is where it was."
    why: "SimpleStrategy ignores datacenters: the first node that joins anywhere would become a replica of rows that it does not have, and reads would miss them."
    expected: PT5S
    limit: PT15M
  - id: 070-settle-archive
    phase: safety
    title: Set the replicas of archive per datacenter
    apply:
      step: set-replication
      keyspace: archive
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_old: 3
    undo:
      step:
        step: set-replication
        keyspace: archive
        replication:
          strategy: SimpleStrategy
          factors:
            replication_factor: 3
      why: "Back to SimpleStrategy{replication_factor=3}, once the new nodes have left. Every row is where it was."
    why: "SimpleStrategy ignores datacenters: the first node that joins anywhere would become a replica of rows that it does not have, and reads would miss them."
    expected: PT5S
    limit: PT15M
  - id: 075-join-networks
    phase: provision
    title: Join the old and the new network
    apply:
      step: join-networks
      flows:
        - kind: REPLICATION
          from: dc_old
          fromHosts:
            - 127.1.1.1
            - 127.1.1.2
            - 127.1.1.3
          to: dc_new
          toHosts:
            - 127.1.2.1
            - 127.1.2.2
            - 127.1.2.3
          port: 7000
          purpose: "gossip, writes and streaming"
        - kind: REPLICATION
          from: dc_new
          fromHosts:
            - 127.1.2.1
            - 127.1.2.2
            - 127.1.2.3
          to: dc_old
          toHosts:
            - 127.1.1.1
            - 127.1.1.2
            - 127.1.1.3
          port: 7000
          purpose: "gossip, writes and streaming"
        - kind: REPLICATION
          from: dc_new
          fromHosts:
            - 127.1.2.1
            - 127.1.2.2
            - 127.1.2.3
          to: dc_new
          toHosts:
            - 127.1.2.1
            - 127.1.2.2
            - 127.1.2.3
          port: 7000
          purpose: "gossip, writes and streaming"
        - kind: CLIENT
          from: clients
          fromHosts: []
          to: dc_new
          toHosts:
            - 127.1.2.1
            - 127.1.2.2
            - 127.1.2.3
          port: 9042
          purpose: CQL
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_old
          toHosts:
            - 127.1.1.1
            - 127.1.1.2
            - 127.1.1.3
          port: 7199
          purpose: JMX
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_old
          toHosts:
            - 127.1.1.1
            - 127.1.1.2
            - 127.1.1.3
          port: 9042
          purpose: CQL
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_new
          toHosts:
            - 127.1.2.1
            - 127.1.2.2
            - 127.1.2.3
          port: 7199
          purpose: JMX
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_new
          toHosts:
            - 127.1.2.1
            - 127.1.2.2
            - 127.1.2.3
          port: 9042
          purpose: CQL
      copyBytes: 536870912
    undo:
      why: This step changes nothing.
    why: Open these connections before the run; convoy network exports them as a firewall request. A provisioner that can probe tests them before a new node starts.
    expected: PT1M
    limit: PT15M
  - id: 080-provision-dc_new
    phase: provision
    title: Start 3 nodes of dc_new
    apply:
      step: provision-nodes
      datacenter: dc_new
      software: cassandra
      version: 5.0.9
      nodes:
        - name: orders-11
          rack: r1
          address: 127.1.2.1
        - name: orders-12
          rack: r2
          address: 127.1.2.2
        - name: orders-13
          rack: r3
          address: 127.1.2.3
      settings:
        authenticator: PasswordAuthenticator
        authorizer: CassandraAuthorizer
        auto_bootstrap: "false"
        cdc_enabled: "false"
        client_encryption_options.enabled: "false"
        cluster_name: orders
        commitlog_segment_size: 4MiB
        commitlog_sync: periodic
        commitlog_sync_period: 10000ms
        endpoint_snitch: GossipingPropertyFileSnitch
        materialized_views_enabled: "false"
        max_mutation_size: 2048KiB
        native_transport_max_frame_size: 16MiB
        native_transport_port: "9042"
        num_tokens: "4"
        partitioner: org.apache.cassandra.dht.Murmur3Partitioner
        paxos_variant: v1
        seeds: "127.1.1.1,127.1.1.2,127.1.1.3"
        server_encryption_options.internode_encryption: none
        storage_port: "7000"
        user_defined_functions_enabled: "false"
        write_request_timeout: 10000ms
      nodeSettings:
        orders-11:
          initial_token: "-9223156337450162219,-4611470319022774315,215699404613589,4611901717832001493"
        orders-12:
          initial_token: "-7685927664641032918,-3074241646213645014,1537444372213742890,6149130390641130794"
        orders-13:
          initial_token: "-6148698991831903617,-1537012973404515713,3074673045022872191,7686359063450260095"
    undo:
      step:
        step: retire-nodes
        datacenter: dc_new
        software: cassandra
        version: 5.0.9
        nodes:
          - name: orders-11
            rack: r1
            address: 127.1.2.1
          - name: orders-12
            rack: r2
            address: 127.1.2.2
          - name: orders-13
            rack: r3
            address: 127.1.2.3
        ports:
          cql: 9042
      why: "The data must be deleted too: a later attempt would skip the ranges that a node has listed as copied, and deleted rows could come back."
    why: "The new nodes get the old ones' settings, except for those of one machine, and target.settings on top. auto_bootstrap is off, because the data is copied later, range by range, from replicas that Convoy chooses. Each node has its own initial_token, so the ring is balanced in any order of starts."
    expected: PT6M
    limit: PT24M
  - id: 090-join-dc_new
    phase: provision
    title: Wait until all nodes of dc_new are in the ring
    apply:
      step: join-datacenter
      datacenter: dc_new
      nodesPerRack:
        r1: 1
        r2: 1
        r3: 1
    undo:
      step:
        step: leave-datacenter
        datacenter: dc_new
      why: "The new nodes leave the ring. Only system_auth still has a replica on them, so the last node leaves with --force."
    why: Replication may change only when every node of the new datacenter owns its ranges and agrees on the schema. A node that joins later would own ranges that count as copied but are not.
    expected: PT1M30S
    limit: PT15M
  - id: 100-verify-login-dc_new
    phase: provision
    title: Check that the nodes of dc_new ask for a login
    apply:
      step: verify-settings
      datacenter: dc_new
      source: dc_old
      planned:
        endpoint_snitch: GossipingPropertyFileSnitch
        num_tokens: "4"
      chosen: {}
      beforeRoles: true
    undo:
      why: This step changes nothing.
    why: "A node without authentication lets any client read all tables through it, and it must not receive the password hashes in system_auth. Secured nodes admit no login yet; their other settings are compared when they have the roles."
    expected: PT10S
    limit: PT15M
  - id: 110-check-ownership-dc_new
    phase: provision
    title: Check that the nodes of dc_new own balanced shares
    apply:
      step: check-ownership
      datacenter: dc_new
      replicas: 3
    undo:
      why: This step changes nothing.
    why: "A node's tokens cannot be changed once it has data. With few random tokens, the fullest node stores a multiple of the average."
    expected: PT10S
    limit: PT15M
  - id: 120-preflight-dc_new
    phase: provision
    title: Check the new nodes before anything is written to them
    apply:
      step: preflight
      source: dc_old
      target: dc_new
    undo:
      why: This step changes nothing.
    why: "Leftovers of an earlier rebuild are visible only now, and free disk space only for nodes on Convoy's own machine. A node that lists ranges as copied skips them and still reports success."
    expected: PT10S
    limit: PT15M
  - id: 130-replicate-system_auth
    phase: replication
    title: Replicate system_auth to dc_new as well
    apply:
      step: set-replication
      keyspace: system_auth
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
          dc_old: 3
    undo:
      step:
        step: set-replication
        keyspace: system_auth
        replication:
          strategy: NetworkTopologyStrategy
          factors:
            dc_new: 1
            dc_old: 3
      why: One replica must stay in dc_new while its nodes are active (Cassandra refuses to remove it); it is removed when the nodes have left.
    why: "This comes first, so that users and Convoy can log in to the new nodes."
    expected: PT5S
    limit: PT15M
  - id: 140-repair-system_auth
    phase: replication
    title: Repair system_auth over both datacenters
    apply:
      step: repair-keyspace
      keyspace: system_auth
      datacenters:
        - dc_old
        - dc_new
    undo:
      why: A repair only adds missing data to replicas.
    why: Until then the new nodes know no roles and refuse every login.
    expected: PT1M
    limit: PT15M
  - id: 150-verify-settings-dc_new
    phase: replication
    title: Compare the settings of dc_new with dc_old
    apply:
      step: verify-settings
      datacenter: dc_new
      source: dc_old
      planned:
        endpoint_snitch: GossipingPropertyFileSnitch
        num_tokens: "4"
      chosen: {}
      beforeRoles: false
    undo:
      why: This step changes nothing.
    why: "An order is only a request. A node with another authorizer, encryption, size limit or feature switch would open access, refuse requests or lose writes, so it must not get data."
    expected: PT10S
    limit: PT15M
  - id: 160-check-empty-dc_new
    phase: replication
    title: Check that no client uses dc_new yet
    apply:
      step: check-empty-datacenter
      datacenter: dc_new
      followsLoginRepair: true
      followsComparison: false
    undo:
      why: This step changes nothing.
    why: "A driver without a local datacenter sends a share of its requests to the new nodes. Once they are replicas, and until the rebuild has ended, they answer \"not found\" without an error. Convoy keeps watching until dc_new is verified."
    expected: PT10S
    limit: PT24H
  - id: 170-replicate-system_distributed
    phase: replication
    title: Replicate system_distributed to dc_new as well
    apply:
      step: set-replication
      keyspace: system_distributed
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
          dc_old: 3
    undo:
      step:
        step: set-replication
        keyspace: system_distributed
        replication:
          strategy: NetworkTopologyStrategy
          factors:
            dc_old: 3
      why: "Back to NetworkTopologyStrategy{dc_old=3}; the copies on the new nodes are deleted with them."
    why: "Cassandra itself writes here. Without replicas in dc_new, repairs and traces fail once the old datacenter is gone."
    expected: PT5S
    limit: PT15M
  - id: 180-replicate-system_traces
    phase: replication
    title: Replicate system_traces to dc_new as well
    apply:
      step: set-replication
      keyspace: system_traces
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 2
          dc_old: 2
    undo:
      step:
        step: set-replication
        keyspace: system_traces
        replication:
          strategy: NetworkTopologyStrategy
          factors:
            dc_old: 2
      why: "Back to NetworkTopologyStrategy{dc_old=2}; the copies on the new nodes are deleted with them."
    why: "Cassandra itself writes here. Without replicas in dc_new, repairs and traces fail once the old datacenter is gone."
    expected: PT5S
    limit: PT15M
  - id: 190-replicate-archive
    phase: replication
    title: Replicate archive to dc_new as well
    apply:
      step: set-replication
      keyspace: archive
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
          dc_old: 3
    undo:
      step:
        step: set-replication
        keyspace: archive
        replication:
          strategy: NetworkTopologyStrategy
          factors:
            dc_old: 3
      why: "Back to NetworkTopologyStrategy{dc_old=3}; the copies on the new nodes are deleted with them."
    why: "From here on every write reaches dc_new, so the rebuild only has to copy older data. A rebuild before this change would stream nothing and still report success."
    expected: PT5S
    limit: PT15M
  - id: 200-replicate-customers
    phase: replication
    title: Replicate customers to dc_new as well
    apply:
      step: set-replication
      keyspace: customers
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
          dc_old: 3
    undo:
      step:
        step: set-replication
        keyspace: customers
        replication:
          strategy: NetworkTopologyStrategy
          factors:
            dc_old: 3
      why: "Back to NetworkTopologyStrategy{dc_old=3}; the copies on the new nodes are deleted with them."
    why: "From here on every write reaches dc_new, so the rebuild only has to copy older data. A rebuild before this change would stream nothing and still report success."
    expected: PT5S
    limit: PT15M
  - id: 210-replicate-orders
    phase: replication
    title: Replicate orders to dc_new as well
    apply:
      step: set-replication
      keyspace: orders
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
          dc_old: 3
    undo:
      step:
        step: set-replication
        keyspace: orders
        replication:
          strategy: NetworkTopologyStrategy
          factors:
            dc_old: 3
      why: "Back to NetworkTopologyStrategy{dc_old=3}; the copies on the new nodes are deleted with them."
    why: "From here on every write reaches dc_new, so the rebuild only has to copy older data. A rebuild before this change would stream nothing and still report success."
    expected: PT5S
    limit: PT15M
  - id: 220-replicate-scratch
    phase: replication
    title: Replicate scratch to dc_new as well
    apply:
      step: set-replication
      keyspace: scratch
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
          dc_old: 3
    undo:
      step:
        step: set-replication
        keyspace: scratch
        replication:
          strategy: NetworkTopologyStrategy
          factors:
            dc_old: 3
      why: "Back to NetworkTopologyStrategy{dc_old=3}; the copies on the new nodes are deleted with them."
    why: "From here on every write reaches dc_new, so the rebuild only has to copy older data. A rebuild before this change would stream nothing and still report success."
    expected: PT5S
    limit: PT15M
  - id: 230-replicate-witness
    phase: replication
    title: Replicate witness to dc_new as well
    apply:
      step: set-replication
      keyspace: witness
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
          dc_old: 3
    undo:
      step:
        step: set-replication
        keyspace: witness
        replication:
          strategy: NetworkTopologyStrategy
          factors:
            dc_old: 3
      why: "Back to NetworkTopologyStrategy{dc_old=3}; the copies on the new nodes are deleted with them."
    why: "From here on every write reaches dc_new, so the rebuild only has to copy older data. A rebuild before this change would stream nothing and still report success."
    expected: PT5S
    limit: PT15M
  - id: 240-freeze-schema
    phase: freeze
    title: Block DROP and TRUNCATE of tables
    apply:
      step: freeze-schema
      datacenters:
        - dc_new
        - dc_old
    undo:
      step:
        step: release-schema
      why: Jobs that wait for a permit can continue.
    why: "A DROP TABLE makes the rebuild of that table fail. A TRUNCATE lets it succeed but brings the truncated rows back. Convoy waits for open permits, then every node of every datacenter refuses both, because each coordinator decides on its own. On 5.0 the nodes also refuse DROP KEYSPACE and ALTER TABLE, while data is being streamed. CREATE TABLE stays allowed."
    expected: PT1M
    limit: PT6H
  - id: 250-rebuild-dc_new
    phase: rebuild
    title: Copy every range to dc_new
    apply:
      step: rebuild-datacenter
      datacenter: dc_new
      source: dc_old
      keyspaces:
        - system_distributed
        - system_traces
        - archive
        - customers
        - orders
        - scratch
        - witness
      concurrency: 3
      longestFreeze: PT2H
    undo:
      step:
        step: deliver-hints
        datacenter: dc_new
      why: "The new nodes first deliver their hints. If clients may have written there, the old replicas also run a pass before each keyspace loses its new replicas."
    why: "A plain rebuild reads each range from one replica, the same for all new nodes, and can lose rows that only a quorum had. Here each new replica of a range reads from a different replica of the source, so that whatever a quorum of dc_old had before the copy, a quorum read in dc_new finds. If a new node misses a write during the copy, a later pass brings it. The expected duration follows from the data of dc_old: at most 512MiB, sent by 3 nodes, each at 24MiB a second."
    expected: PT10S
    limit: PT15M
  - id: 260-release-schema
    phase: release
    title: Allow DROP and TRUNCATE again
    apply:
      step: release-schema
    undo:
      why: "A rollback streams nothing, so it needs no freeze."
    why: Jobs that drop tables have been waiting since the freeze. From here on a drop reaches both datacenters.
    expected: PT1M
    limit: PT15M
  - id: 270-verify-dc_new
    phase: verification
    title: Compare a sample of dc_new with dc_old
    apply:
      step: verify-datacenter
      datacenter: dc_new
      source: dc_old
      keyspaces:
        - system_auth
        - archive
        - customers
        - orders
        - scratch
        - witness
    undo:
      step:
        step: prove-no-clients
        datacenter: dc_new
        apart: PT10S
        allowsIdlePools: true
      why: "This check has nothing to undo. But from here on a rollback removes replicas from dc_new, so it first checks that no client is left there."
    why: "A rebuild reports success even when it has streamed nothing. Convoy checks each node's size, and reads rows of every table for at most 1 h, unless 'compare' sets their share. Any doubt makes a pass due."
    expected: PT30S
    limit: PT1H15M
  - id: 280-check-consistency
    phase: cutover
    title: Check the consistency levels that clients use
    apply:
      step: check-consistency
      datacenter: dc_old
      allAtOnce: false
    undo:
      why: This step changes nothing.
    why: "Clients may have changed since the plan was made. A write at QUORUM may be acknowledged by the old nodes and a single new one. Once the old nodes have left, a quorum read of the new ones may miss it."
    expected: PT20S
    limit: PT168H
  - id: 290-catch-up-dc_new
    phase: cutover
    title: Pull what dc_new has missed since the copy
    apply:
      step: verify-datacenter
      datacenter: dc_new
      source: dc_old
      keyspaces:
        - system_auth
        - archive
        - customers
        - orders
        - scratch
        - witness
      again: true
      passBudget: PT8H
    undo:
      why: This step changes only the new replicas.
    why: "If anything that can lose a write has happened, such as a restart, one pass runs: each new replica pulls from its sources, and nothing is streamed to dc_old. The pass is repeated only while all fit into 8 h, after a counted loss, or for tables with transactions. A table whose gc_grace_seconds an outage has outlasted is first emptied in dc_new."
    expected: PT30S
    limit: PT168H
  - id: 300-cutover
    phase: cutover
    title: Move all clients from dc_old to dc_new
    apply:
      step: gate
      question: Do all clients of orders use dc_new (contact points and local datacenter) and none of them dc_old any more?
    undo:
      step:
        step: gate
        question: Do all clients of orders use dc_old (contact points and local datacenter) and none of them dc_new any more?
      why: "The clients move back to dc_old. It may lack writes that it missed meanwhile, so it runs a pass before dc_new loses any replica."
    why: "The clients' owners do this: set contact points and local datacenter of every driver to dc_new. Both datacenters serve requests, so clients can move one by one."
    expected: PT15M
    limit: PT168H
  - id: 310-prove-no-clients-dc_old
    phase: cutover
    title: Check that no client is left on dc_old
    apply:
      step: prove-no-clients
      datacenter: dc_old
      apart: PT10S
      allowsIdlePools: true
    undo:
      why: This step changes nothing.
    why: "A forgotten client keeps working until the old replicas are withdrawn, and then fails. The request counters also show a client that came and went. Convoy compares them again at the point of no return and before each keyspace is withdrawn."
    expected: PT20S
    limit: PT24H
  - id: 320-deliver-hints-dc_old
    phase: cutover
    title: Wait until dc_old has delivered its hints
    apply:
      step: deliver-hints
      datacenter: dc_old
    undo:
      why: This step changes nothing.
    why: "If a new node missed a write, an old node keeps it as a hint. The hint would be lost when the old node leaves."
    expected: PT40S
    limit: PT24H
  - id: 330-verify-again-dc_new
    phase: cutover
    title: Run the last pass to dc_new
    apply:
      step: verify-datacenter
      datacenter: dc_new
      source: dc_old
      keyspaces:
        - system_auth
        - archive
        - customers
        - orders
        - scratch
        - witness
      again: true
      passBudget: PT8H
    undo:
      why: This step changes only the new replicas.
    why: "All clients have left, so the old side's writes are final. This pass always runs, and gives the new replicas whatever a quorum of the old ones has. Later events get 8 h for further passes. Each node is expected to read its data at 32MiB a second."
    expected: PT30S
    limit: PT168H
  - id: 340-point-of-no-return
    phase: point of no return
    title: Give up the rollback to dc_old
    apply:
      step: point-of-no-return
      statement: "From here on dc_old no longer receives writes, and its nodes leave. Going back would be a new migration."
    undo:
      why: This is the point of no return.
    why: Up to here the run can be rolled back. The next step makes the data of dc_old stale. Convoy first checks that the plan moves every keyspace that has replicas there.
    expected: PT15M
    limit: PT168H
  - id: 350-snapshot-dc_old
    phase: retirement
    title: Take a snapshot on the nodes of dc_old
    apply:
      step: take-snapshot
      datacenter: dc_old
    undo:
      why: This step comes after the point of no return.
    why: "The old data is kept (target.keepOldData). Without a snapshot, a cleanup or a dropped table could still remove it from the old nodes."
    expected: PT1M
    limit: PT15M
  - id: 360-shrink-system_auth
    phase: retirement
    title: Leave one replica of system_auth in dc_old
    apply:
      step: set-replication
      keyspace: system_auth
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
          dc_old: 1
    undo:
      why: This step comes after the point of no return.
    why: "Cassandra refuses to remove a datacenter with active nodes from system_auth, and refuses to decommission nodes below its replication factor; one replica satisfies both."
    expected: PT5S
    limit: PT15M
  - id: 370-withdraw-system_distributed
    phase: retirement
    title: Remove dc_old from the replication of system_distributed
    apply:
      step: set-replication
      keyspace: system_distributed
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
    undo:
      why: This step comes after the point of no return.
    why: "A node that is still a replica must stream its data away before it leaves, to nodes that leave next. Without replicas each node leaves within seconds."
    expected: PT5S
    limit: PT15M
  - id: 380-withdraw-system_traces
    phase: retirement
    title: Remove dc_old from the replication of system_traces
    apply:
      step: set-replication
      keyspace: system_traces
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 2
    undo:
      why: This step comes after the point of no return.
    why: "A node that is still a replica must stream its data away before it leaves, to nodes that leave next. Without replicas each node leaves within seconds."
    expected: PT5S
    limit: PT15M
  - id: 390-withdraw-archive
    phase: retirement
    title: Remove dc_old from the replication of archive
    apply:
      step: set-replication
      keyspace: archive
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
    undo:
      why: This step comes after the point of no return.
    why: "A node that is still a replica must stream its data away before it leaves, to nodes that leave next. Without replicas each node leaves within seconds. Convoy first checks that no hint is left and that the last pass has ended."
    expected: PT5S
    limit: PT15M
  - id: 400-withdraw-customers
    phase: retirement
    title: Remove dc_old from the replication of customers
    apply:
      step: set-replication
      keyspace: customers
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
    undo:
      why: This step comes after the point of no return.
    why: "A node that is still a replica must stream its data away before it leaves, to nodes that leave next. Without replicas each node leaves within seconds. Convoy first checks that no hint is left and that the last pass has ended."
    expected: PT5S
    limit: PT15M
  - id: 410-withdraw-orders
    phase: retirement
    title: Remove dc_old from the replication of orders
    apply:
      step: set-replication
      keyspace: orders
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
    undo:
      why: This step comes after the point of no return.
    why: "A node that is still a replica must stream its data away before it leaves, to nodes that leave next. Without replicas each node leaves within seconds. Convoy first checks that no hint is left and that the last pass has ended."
    expected: PT5S
    limit: PT15M
  - id: 420-withdraw-scratch
    phase: retirement
    title: Remove dc_old from the replication of scratch
    apply:
      step: set-replication
      keyspace: scratch
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
    undo:
      why: This step comes after the point of no return.
    why: "A node that is still a replica must stream its data away before it leaves, to nodes that leave next. Without replicas each node leaves within seconds. Convoy first checks that no hint is left and that the last pass has ended."
    expected: PT5S
    limit: PT15M
  - id: 430-withdraw-witness
    phase: retirement
    title: Remove dc_old from the replication of witness
    apply:
      step: set-replication
      keyspace: witness
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
    undo:
      why: This step comes after the point of no return.
    why: "A node that is still a replica must stream its data away before it leaves, to nodes that leave next. Without replicas each node leaves within seconds. Convoy first checks that no hint is left and that the last pass has ended."
    expected: PT5S
    limit: PT15M
  - id: 440-decommission-127.1.1.1
    phase: retirement
    title: Decommission 127.1.1.1
    apply:
      step: decommission-node
      address: 127.1.1.1
      datacenter: dc_old
      force: false
    undo:
      why: This step comes after the point of no return.
    why: "One node at a time, so that the ring agrees on each before the next. A node that is down is removed by its host id instead."
    expected: PT1M
    limit: PT15M
  - id: 450-decommission-127.1.1.2
    phase: retirement
    title: Decommission 127.1.1.2
    apply:
      step: decommission-node
      address: 127.1.1.2
      datacenter: dc_old
      force: false
    undo:
      why: This step comes after the point of no return.
    why: "One node at a time, so that the ring agrees on each before the next. A node that is down is removed by its host id instead."
    expected: PT1M
    limit: PT15M
  - id: 460-decommission-127.1.1.3
    phase: retirement
    title: Decommission 127.1.1.3
    apply:
      step: decommission-node
      address: 127.1.1.3
      datacenter: dc_old
      force: true
    undo:
      why: This step comes after the point of no return.
    why: "The last node leaves with --force: it holds the last replica of system_auth here, whose data also exists in dc_new."
    expected: PT1M
    limit: PT15M
  - id: 470-withdraw-system_auth
    phase: retirement
    title: Remove dc_old from the replication of system_auth
    apply:
      step: set-replication
      keyspace: system_auth
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
    undo:
      why: This step comes after the point of no return.
    why: "Cassandra allows this now that no node of dc_old is active. Without this step the role 'cassandra' could not log in, because its login reads at QUORUM over both datacenters."
    expected: PT5S
    limit: PT15M
  - id: 480-retire-dc_old
    phase: retirement
    title: Stop the 3 nodes of dc_old
    apply:
      step: retire-nodes
      datacenter: dc_old
      software: cassandra
      version: 5.0.9
      nodes:
        - name: orders-1
          rack: r1
          address: 127.1.1.1
        - name: orders-2
          rack: r2
          address: 127.1.1.2
        - name: orders-3
          rack: r3
          address: 127.1.1.3
      ports:
        cql: 9042
      keepData: PT168H
    undo:
      why: This step comes after the point of no return.
    why: "A decommissioned node's process keeps running and must be stopped. If it were ever started again with its data, it would come back with outdated rows."
    expected: PT2M
    limit: PT15M
  - id: 490-forget-rebuild-dc_new
    phase: aftercare
    title: Clear the rebuild history of the new nodes
    apply:
      step: forget-rebuild
      datacenter: dc_new
    undo:
      why: The list is not needed once the rebuild is done.
    why: "Cassandra keeps the list of copied ranges forever. A later rebuild would abort, or silently skip these ranges."
    expected: PT5S
    limit: PT15M
  - id: 500-check-seeds
    phase: aftercare
    title: Check the seeds and auto_bootstrap of all nodes
    apply:
      step: check-seeds
    undo:
      why: This step only has the nodes read their seeds again.
    why: "If no seed is left in the ring, no node starts after a stop of all nodes. A node that is added later from a template with auto_bootstrap: false joins empty and serves reads."
    expected: PT10S
    limit: PT15M
overview:
  before:
    - name: dc_old
      place: lab loopback
      machines: 3 nodes
      free: 16GiB
  after:
    - name: dc_new
      place: lab loopback
      machines: 3 nodes
  data:
    - name: orders
      size: 512MiB
    - name: customers
      size: 128MiB
    - name: archive
      size: 8MiB
    - name: all others
      size: 1MiB

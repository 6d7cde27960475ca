apiVersion: convoy/v1
kind: ChangePlan
fleet: k8ssandra
cluster: orders
strategy: k8ssandra-new-cluster
summary: "Datacenter dc_new (3 nodes, aws us-east-1) joins cluster orders beside dc_old (3 nodes). It gets every keyspace, is filled from dc_old and compared with it. Then the clients move, Convoy checks that none is left, and dc_old leaves. Until then both datacenters serve requests and every step can be rolled back. The cluster moves from orders/orders of context old to orders/orders of context new on Kubernetes. While it does, the old k8ssandra-operator is paused. The old cass-operator keeps replacing lost pods until the old nodes leave. Within its Kubernetes cluster, clients reach dc_new at orders-dc-new-service.orders.svc:9042."
findings:
  - severity: WARNING
    subject: GitOps
    message: "If Argo CD or Flux manages the old side, it would resume the paused operators, and create the old cluster again after its deletion."
    remedy: "Suspend its sync until the run has ended, and remove the old cluster from the repository without pruning. Add the new one as it is after the run: this plan's manifest names the old nodes."
  - severity: WARNING
    subject: repairs
    message: "Reaper comes along with its schedules, if it keeps them in Cassandra. The new one may begin a repair while data is copied."
    remedy: "Name the old one in access.reaper and the new one in target.access.reaper: Convoy then pauses the schedules, and resumes them on the new side."
  - severity: WARNING
    subject: inherited settings
    message: "The new resource keeps these settings of the old site: cassandra.datacenters.racks.nodeAffinityLabels.topology.kubernetes.io/zone: us-east-1a; cassandra.datacenters.racks.nodeAffinityLabels.topology.kubernetes.io/zone: us-east-1b; cassandra.datacenters.racks.nodeAffinityLabels.topology.kubernetes.io/zone: us-east-1c."
    remedy: "Change those that do not fit in the template of target.access.kubernetes, such as a host name that both sides would claim. Convoy copies nothing that they refer to."
  - severity: WARNING
    subject: keyspace system_distributed
    message: "It is on SimpleStrategy, which ignores datacenters. With replicas set per datacenter, rows belong on other nodes: reads may miss rows until the following repair has ended."
    remedy: "The plan changes it to NetworkTopologyStrategy{dc_old=3} before any node joins and repairs it before and after."
  - severity: WARNING
    subject: keyspace system_traces
    message: "It is on SimpleStrategy, which ignores datacenters. With replicas set per datacenter, rows belong on other nodes: reads may miss rows until the following repair has ended."
    remedy: "The plan changes it to NetworkTopologyStrategy{dc_old=3} before any node joins and repairs it before and after."
  - severity: WARNING
    subject: quiet time
    message: "Convoy lists only the clients that are connected now, and takes a few seconds without a request as the sign that all have moved. It misses a periodic job that does not run before the old replicas are withdrawn."
    remedy: Set target.clientsQuiet to the period of the slowest job.
  - severity: NOTE
    subject: network
    message: "Convoy cannot see whether the new pods reach the old ones on the storage port (7000, or 7001 with encryption), and the other way round. Behind a closed port, the first pod starts a ring of its own."
    remedy: "Try it from a pod of the new side before you approve: nc -vz 127.1.1.1 7000"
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
    subject: roles
    message: The superuser 'convoy_admin' remains after the run.
    remedy: Drop it when Convoy no longer manages this cluster.
  - severity: NOTE
    subject: stale rows
    message: "Passes are repeated for at most 8 h before the cutover, and as long after the last pass. Where that does not suffice, moved clients can miss the writes that a later crash or lost node has kept from the new side, until the last pass has ended. A joint failure of new nodes after that pass is the cluster's own risk."
    remedy: The cutover's question names such events. Restart no node between the pass and the cutover if an application cannot tolerate stale rows.
facts:
  - name: kubernetes.old
    value: orders/orders of context old
    weight: BINDING
  - name: kubernetes.new
    value: orders/orders of context new
    weight: BINDING
  - name: kubernetes.operators
    value: "k8ssandra-operator/k8ssandra-operator, k8ssandra-operator/k8ssandra-operator-cass-operator"
    weight: BINDING
  - name: kubernetes.old.software
    value: "Kubernetes v1.31.2, cass-operator 1.25.1, k8ssandra-operator 1.24.1"
    weight: INFORMATIVE
  - name: kubernetes.new.software
    value: "Kubernetes v1.31.2, cass-operator 1.33.0, k8ssandra-operator 1.33.0"
    weight: INFORMATIVE
  - name: kubernetes.manifest
    value: sha256:0cef086f7100e9dca8555e4d0906135f730a477c53e0761b8099f9d867180f7d
    weight: BINDING
  - name: observed
    value: "yes"
    weight: BINDING
  - name: target.dc_new
    value: "replaces dc_old, aws us-east-1"
    weight: BINDING
  - name: target.dc_new.r1
    value: orders-dc_new-r1-1
    weight: BINDING
  - name: target.dc_new.r2
    value: orders-dc_new-r2-1
    weight: BINDING
  - name: target.dc_new.r3
    value: orders-dc_new-r3-1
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
  - id: 020-check-kubernetes
    phase: preflight
    title: Check both Kubernetes clusters
    apply:
      step: check-kubernetes
    undo:
      why: This step changes nothing.
    why: "A permission, an operator or a storage class that is missing would stop the run halfway."
    expected: PT10S
    limit: PT15M
  - id: 030-pause-operators
    phase: safety
    title: Pause the old k8ssandra-operator
    apply:
      step: pause-operators
      operators:
        - namespace: k8ssandra-operator
          deployment: k8ssandra-operator
          dataPlaneMode: true
    undo:
      step:
        step: resume-operators
        operators:
          - namespace: k8ssandra-operator
            deployment: k8ssandra-operator
            dataPlaneMode: true
      why: It runs as before; by then nothing is left that it would change.
    why: "The old operator knows only its own datacenters, and takes every other one out of system_auth.  No role could log in to the new nodes."
    expected: PT30S
    limit: PT15M
  - id: 040-keep-volumes
    phase: safety
    title: Protect the volumes of dc-old
    apply:
      step: keep-volumes
      datacenters:
        - dc-old
      kept: true
      locations:
        - place:
            namespace: orders
          name: dc-old
          clusterLabel: orders
          datacenterLabels:
            - dc-old
            - dc_old
    undo:
      step:
        step: keep-volumes
        datacenters:
          - dc-old
        kept: false
        locations:
          - place:
              namespace: orders
            name: dc-old
            clusterLabel: orders
            datacenterLabels:
              - dc-old
              - dc_old
      why: The annotation is removed again.
    why: "By default the data goes with the resource: one 'kubectl delete' by mistake, and the way back is lost."
    expected: PT10S
    limit: PT15M
  - id: 050-superuser-convoy_admin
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
  - id: 060-check-files-dc_old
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
  - id: 070-settle-system_auth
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
    why: "k8ssandra-operator gives this keyspace three replicas in every datacenter as soon as the new cluster is there, without a repair. Convoy makes the change first, and repairs any replica that it adds."
    expected: PT5S
    limit: PT15M
  - id: 080-repair-first-system_distributed
    phase: safety
    title: Repair system_distributed on its present replicas
    apply:
      step: repair-keyspace
      keyspace: system_distributed
      datacenters:
        - dc_old
    undo:
      why: A repair only adds missing data to replicas.
    why: "The next step may keep only one of a row's replicas. A write that this replica missed would be on no replica afterwards, and no later repair would find it."
    expected: PT1M
    limit: PT15M
  - id: 090-settle-system_distributed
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
      why: "It stays on NetworkTopologyStrategy{dc_old=3}, because going back to SimpleStrategy{replication_factor=3} would move replicas to nodes that lack rows."
    why: "k8ssandra-operator gives this keyspace three replicas in every datacenter as soon as the new cluster is there, without a repair. Convoy makes the change first, and repairs any replica that it adds."
    expected: PT5S
    limit: PT15M
  - id: 100-settle-repair-system_distributed
    phase: safety
    title: Repair system_distributed on its new replicas
    apply:
      step: repair-keyspace
      keyspace: system_distributed
      datacenters:
        - dc_old
    undo:
      why: A repair only adds missing data to replicas.
    why: "Until then its new replicas are empty, and logins may fail."
    expected: PT1M
    limit: PT15M
  - id: 110-repair-first-system_traces
    phase: safety
    title: Repair system_traces on its present replicas
    apply:
      step: repair-keyspace
      keyspace: system_traces
      datacenters:
        - dc_old
    undo:
      why: A repair only adds missing data to replicas.
    why: "The next step may keep only one of a row's replicas. A write that this replica missed would be on no replica afterwards, and no later repair would find it."
    expected: PT1M
    limit: PT15M
  - id: 120-settle-system_traces
    phase: safety
    title: Set the replicas of system_traces per datacenter
    apply:
      step: set-replication
      keyspace: system_traces
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_old: 3
    undo:
      why: "It stays on NetworkTopologyStrategy{dc_old=3}, because going back to SimpleStrategy{replication_factor=2} would move replicas to nodes that lack rows."
    why: "k8ssandra-operator gives this keyspace three replicas in every datacenter as soon as the new cluster is there, without a repair. Convoy makes the change first, and repairs any replica that it adds."
    expected: PT5S
    limit: PT15M
  - id: 130-settle-repair-system_traces
    phase: safety
    title: Repair system_traces on its new replicas
    apply:
      step: repair-keyspace
      keyspace: system_traces
      datacenters:
        - dc_old
    undo:
      why: A repair only adds missing data to replicas.
    why: "Until then its new replicas are empty, and logins may fail."
    expected: PT1M
    limit: PT15M
  - id: 140-settle-archive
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
  - id: 145-join-networks
    phase: provision
    title: Join the old and the new network
    apply:
      step: join-networks
      flows:
        - kind: REPLICATION
          from: dc_old
          fromHosts: []
          to: dc_new
          toHosts: []
          port: 7000
          purpose: "gossip, writes and streaming"
        - kind: REPLICATION
          from: dc_new
          fromHosts: []
          to: dc_old
          toHosts: []
          port: 7000
          purpose: "gossip, writes and streaming"
        - kind: REPLICATION
          from: dc_new
          fromHosts: []
          to: dc_new
          toHosts: []
          port: 7000
          purpose: "gossip, writes and streaming"
        - kind: CLIENT
          from: clients
          fromHosts: []
          to: dc_new
          toHosts: []
          port: 9042
          purpose: CQL
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_old
          toHosts: []
          port: 7199
          purpose: JMX inside the tunnel port-forward; open the tunnel's own port instead
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_old
          toHosts: []
          port: 9042
          purpose: CQL
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_new
          toHosts: []
          port: 7199
          purpose: JMX inside the tunnel port-forward; open the tunnel's own port instead
        - kind: MANAGEMENT
          from: Convoy
          fromHosts: []
          to: dc_new
          toHosts: []
          port: 9042
          purpose: CQL
      copyBytes: 536870912
    undo:
      why: This step changes nothing.
    why: Open these connections before the run; convoy network exports them as a firewall request. A provisioner that can probe tests them before a new node starts.
    expected: PT1M
    limit: PT15M
  - id: 150-hold-system_distributed
    phase: provision
    title: Keep system_distributed in the old datacenters only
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
          strategy: NetworkTopologyStrategy
          factors:
            dc_old: 3
      why: Cassandra changes no replication while stopped nodes are in the ring.
    why: "The new operator adds its own datacenter to this keyspace. This step is where a rollback takes that back, after the nodes were removed from the ring."
    expected: PT5S
    limit: PT15M
  - id: 160-hold-system_traces
    phase: provision
    title: Keep system_traces in the old datacenters only
    apply:
      step: set-replication
      keyspace: system_traces
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_old: 3
    undo:
      step:
        step: set-replication
        keyspace: system_traces
        replication:
          strategy: NetworkTopologyStrategy
          factors:
            dc_old: 3
      why: Cassandra changes no replication while stopped nodes are in the ring.
    why: "The new operator adds its own datacenter to this keyspace. This step is where a rollback takes that back, after the nodes were removed from the ring."
    expected: PT5S
    limit: PT15M
  - id: 170-no-dc_new
    phase: provision
    title: Check that no node of dc_new is in the ring
    apply:
      step: leave-datacenter
      datacenter: dc_new
    undo:
      step:
        step: leave-datacenter
        datacenter: dc_new
      why: Nodes on Kubernetes are stopped without leaving the ring. They are removed from it here.
    why: Nodes that an earlier attempt has left in the ring would own ranges without having any data.
    expected: PT10S
    limit: PT15M
  - id: 180-copy-secrets
    phase: provision
    title: Copy the secrets that the cluster uses
    apply:
      step: copy-secrets
      superuser: orders-superuser
      others:
        - orders-reaper
        - orders-reaper-ui
        - orders-stores
    undo:
      step:
        step: delete-secrets
        secrets:
          - orders-superuser
          - orders-reaper
          - orders-reaper-ui
          - orders-stores
      why: "Only copies that Convoy made, and that no other cluster uses, are deleted."
    why: Both sides share one table of roles. With other secrets the new operator would change the roles of the running cluster.
    expected: PT10S
    limit: PT15M
  - id: 190-apply-orders
    phase: provision
    title: Create the K8ssandraCluster orders with 3 nodes
    apply:
      step: apply-cluster
      manifest:
        apiVersion: k8ssandra.io/v1alpha1
        kind: K8ssandraCluster
        metadata:
          name: orders
          namespace: orders
        spec:
          auth: true
          cassandra:
            additionalSeeds:
              - 127.1.1.1
              - 127.1.1.2
              - 127.1.1.3
            config:
              cassandraYaml:
                concurrent_reads: 64
                num_tokens: 16
              jvmOptions:
                heapSize: 8Gi
            datacenters:
              - datacenterName: dc_new
                metadata:
                  name: dc-new
                racks:
                  - name: r1
                    nodeAffinityLabels:
                      topology.kubernetes.io/zone: us-east-1a
                  - name: r2
                    nodeAffinityLabels:
                      topology.kubernetes.io/zone: us-east-1b
                  - name: r3
                    nodeAffinityLabels:
                      topology.kubernetes.io/zone: us-east-1c
                size: 3
            serverEncryptionStores:
              keystorePasswordSecretRef:
                key: keystore-pass
                name: orders-stores
              keystoreSecretRef:
                name: orders-stores
              truststorePasswordSecretRef:
                key: truststore-pass
                name: orders-stores
              truststoreSecretRef:
                name: orders-stores
            serverVersion: 5.0.9
            storageConfig:
              cassandraDataVolumeClaimSpec:
                accessModes:
                  - ReadWriteOnce
                resources:
                  requests:
                    storage: 500Gi
                storageClassName: gp3
            superuserSecretRef:
              name: orders-superuser
          externalDatacenters:
            - dc_old
          reaper:
            autoScheduling:
              enabled: true
      changes:
        - "cassandra.additionalSeeds: (nothing) → [127.1.1.1, 127.1.1.2, 127.1.1.3]"
        - "cassandra.datacenters.datacenterName: dc_old → dc_new"
        - "cassandra.datacenters.metadata.name: dc-old → dc-new"
        - "cassandra.superuserSecretRef: (nothing) → {name=orders-superuser}"
        - "externalDatacenters: (nothing) → [dc_old]"
    undo:
      step:
        step: delete-cluster
        name: orders
        locations:
          - place:
              namespace: orders
            name: dc-new
            clusterLabel: orders
            datacenterLabels:
              - dc-new
              - dc_new
      why: Its operator stops the nodes and deletes their volumes. A later attempt begins empty.
    why: "Its nodes find the old ones by additionalSeeds and join their ring. It names the old datacenters in externalDatacenters, so that its operator leaves them their replicas of system_auth. The operator fills no datacenter that is the first of its cluster; Convoy does that later."
    expected: PT9M
    limit: PT36M
  - id: 200-require-login-dc_new
    phase: provision
    title: Check that the nodes of dc_new ask for a login
    apply:
      step: verify-settings
      datacenter: dc_new
      source: dc_old
      planned: {}
      chosen: {}
      beforeRoles: true
    undo:
      why: This step changes nothing.
    why: "A node without authentication lets any client read all tables through it, and it must not receive the password hashes in system_auth. Secured nodes admit no login yet; their other settings are compared when they have the roles."
    expected: PT10S
    limit: PT15M
  - id: 210-send-roles
    phase: provision
    title: Repair system_auth from dc_old
    apply:
      step: repair-keyspace
      keyspace: system_auth
      datacenters:
        - dc_old
        - dc_new
      coordinator: dc_old
    undo:
      why: A repair only adds missing data to replicas.
    why: "With Reaper or an older operator, a node admits only Cassandra's roles to JMX, and the new nodes have none yet. Their operator has given them replicas of system_auth, but does not repair it."
    expected: PT1M
    limit: PT15M
  - id: 220-join-dc_new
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
      why: The rollback removes the nodes from the ring when they have stopped.
    why: Replication may change only when every node of the new datacenter owns its ranges and agrees on the schema. A node that joins later would own ranges that count as copied but are not.
    expected: PT1M30S
    limit: PT15M
  - id: 230-verify-login-dc_new
    phase: provision
    title: Check that the nodes of dc_new ask for a login
    apply:
      step: verify-settings
      datacenter: dc_new
      source: dc_old
      planned: {}
      chosen: {}
      beforeRoles: true
    undo:
      why: This step changes nothing.
    why: "A node without authentication lets any client read all tables through it, and it must not receive the password hashes in system_auth. Secured nodes admit no login yet; their other settings are compared when they have the roles."
    expected: PT10S
    limit: PT15M
  - id: 240-check-ownership-dc_new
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
  - id: 250-preflight-dc_new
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
  - id: 260-replicate-system_auth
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
      why: "As long as the new cluster is there, its operator would put it back. The rollback changes it when the new nodes are gone."
    why: k8ssandra-operator may have done so already; the repair that follows is left to Convoy.
    expected: PT5S
    limit: PT15M
  - id: 270-repair-system_auth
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
  - id: 280-verify-settings-dc_new
    phase: replication
    title: Compare the settings of dc_new with dc_old
    apply:
      step: verify-settings
      datacenter: dc_new
      source: dc_old
      planned: {}
      chosen: {}
      beforeRoles: false
    undo:
      why: This step changes nothing.
    why: "An order is only a request. A node with another authorizer, encryption, size limit or feature switch would open access, refuse requests or lose writes, so it must not get data."
    expected: PT10S
    limit: PT15M
  - id: 290-check-empty-dc_new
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
  - id: 300-replicate-system_distributed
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
      why: "As long as the new cluster is there, its operator would put it back. The rollback changes it when the new nodes are gone."
    why: k8ssandra-operator may have done so already; the repair that follows is left to Convoy.
    expected: PT5S
    limit: PT15M
  - id: 310-replicate-system_traces
    phase: replication
    title: Replicate system_traces to dc_new as well
    apply:
      step: set-replication
      keyspace: system_traces
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
          dc_old: 3
    undo:
      why: "As long as the new cluster is there, its operator would put it back. The rollback changes it when the new nodes are gone."
    why: k8ssandra-operator may have done so already; the repair that follows is left to Convoy.
    expected: PT5S
    limit: PT15M
  - id: 320-replicate-archive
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
  - id: 330-replicate-customers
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
  - id: 340-replicate-orders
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
  - id: 350-replicate-scratch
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
  - id: 360-replicate-witness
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
  - id: 370-freeze-schema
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
  - id: 380-rebuild-dc_new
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
  - id: 390-release-schema
    phase: release
    title: Allow DROP and TRUNCATE again
    apply:
      step: release-schema
    undo:
      why: "A rollback streams nothing, so it needs no freeze."
    why: Jobs that drop tables have been waiting since the freeze. From here on a drop reaches both datacenters.
    expected: PT1M
    limit: PT15M
  - id: 400-verify-dc_new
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
  - id: 410-check-consistency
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
  - id: 420-catch-up-dc_new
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
  - id: 430-cutover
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
  - id: 440-prove-no-clients-dc_old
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
  - id: 450-deliver-hints-dc_old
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
  - id: 460-verify-again-dc_new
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
  - id: 470-point-of-no-return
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
  - id: 480-snapshot-dc_old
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
  - id: 490-detach-orders
    phase: retirement
    title: Remove the old datacenters from orders
    apply:
      step: detach-cluster
      name: orders
    undo:
      why: This step comes after the point of no return.
    why: "As long as externalDatacenters names dc_old, the new operator gives it back its replicas of system_auth after every change."
    expected: PT10S
    limit: PT15M
  - id: 500-shrink-system_auth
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
  - id: 510-withdraw-system_distributed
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
  - id: 520-withdraw-system_traces
    phase: retirement
    title: Remove dc_old from the replication of system_traces
    apply:
      step: set-replication
      keyspace: system_traces
      replication:
        strategy: NetworkTopologyStrategy
        factors:
          dc_new: 3
    undo:
      why: This step comes after the point of no return.
    why: "A node that is still a replica must stream its data away before it leaves, to nodes that leave next. Without replicas each node leaves within seconds."
    expected: PT5S
    limit: PT15M
  - id: 530-withdraw-archive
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
  - id: 540-withdraw-customers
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
  - id: 550-withdraw-orders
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
  - id: 560-withdraw-scratch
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
  - id: 570-withdraw-witness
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
  - id: 580-pause-cass-operator-dc_old
    phase: retirement
    title: Pause the cass-operator of dc_old
    apply:
      step: pause-operators
      operators:
        - namespace: k8ssandra-operator
          deployment: k8ssandra-operator-cass-operator
    undo:
      why: This step comes after the point of no return.
    why: "It would delete the pod of a node that has left the ring, and try to start the node again."
    expected: PT30S
    limit: PT15M
  - id: 590-decommission-127.1.1.1
    phase: retirement
    title: Decommission 127.1.1.1
    apply:
      step: decommission-node
      address: 127.1.1.1
      datacenter: dc_old
      force: false
      hostId: 6f0b6a5e-0000-4000-8000-000000000001
    undo:
      why: This step comes after the point of no return.
    why: "One node at a time, so that the ring agrees on each before the next. A node that is down is removed by its host id instead."
    expected: PT1M
    limit: PT15M
  - id: 600-decommission-127.1.1.2
    phase: retirement
    title: Decommission 127.1.1.2
    apply:
      step: decommission-node
      address: 127.1.1.2
      datacenter: dc_old
      force: false
      hostId: 6f0b6a5e-0000-4000-8000-000000000002
    undo:
      why: This step comes after the point of no return.
    why: "One node at a time, so that the ring agrees on each before the next. A node that is down is removed by its host id instead."
    expected: PT1M
    limit: PT15M
  - id: 610-decommission-127.1.1.3
    phase: retirement
    title: Decommission 127.1.1.3
    apply:
      step: decommission-node
      address: 127.1.1.3
      datacenter: dc_old
      force: true
      hostId: 6f0b6a5e-0000-4000-8000-000000000003
    undo:
      why: This step comes after the point of no return.
    why: "The last node leaves with --force: it holds the last replica of system_auth here, whose data also exists in dc_new."
    expected: PT1M
    limit: PT15M
  - id: 620-withdraw-system_auth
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
  - id: 630-keep-old-volumes
    phase: retirement
    title: Protect the volumes of orders again
    apply:
      step: keep-volumes
      datacenters:
        - dc-old
      kept: true
      locations:
        - place:
            namespace: orders
          name: dc-old
          clusterLabel: orders
          datacenterLabels:
            - dc-old
            - dc_old
    undo:
      why: This step comes after the point of no return.
    why: "If the annotation was removed during the move, the next step would delete the data that is to be kept."
    expected: PT10S
    limit: PT15M
  - id: 640-retire-orders
    phase: retirement
    title: Mark the old cluster orders for deletion
    apply:
      step: retire-cluster
      name: orders
      version: 5.0.9
      nodes:
        dc_old:
          - name: orders-dc-old-r1-sts-0
            rack: r1
            address: 127.1.1.1
          - name: orders-dc-old-r2-sts-0
            rack: r2
            address: 127.1.1.2
          - name: orders-dc-old-r3-sts-0
            rack: r3
            address: 127.1.1.3
      locations:
        - place:
            namespace: orders
          name: dc-old
          clusterLabel: orders
          datacenterLabels:
            - dc-old
            - dc_old
    undo:
      why: This step comes after the point of no return.
    why: "Its operators are still paused, so the deletion waits for them. When they run again, it is the first thing that they see; otherwise they would start the nodes anew, with outdated rows."
    expected: PT10S
    limit: PT15M
  - id: 650-resume-operators
    phase: retirement
    title: Let the operators of the old side run again
    apply:
      step: resume-operators
      operators:
        - namespace: k8ssandra-operator
          deployment: k8ssandra-operator
          dataPlaneMode: true
        - namespace: k8ssandra-operator
          deployment: k8ssandra-operator-cass-operator
    undo:
      why: This step comes after the point of no return.
    why: "Only they can remove what they have made: a deletion waits for their finalizers."
    expected: PT30S
    limit: PT15M
  - id: 660-clear-orders
    phase: retirement
    title: Wait until only the volumes are left of orders
    apply:
      step: clear-cluster
      name: orders
      datacenters:
        - dc-old
      locations:
        - place:
            namespace: orders
          name: dc-old
          clusterLabel: orders
          datacenterLabels:
            - dc-old
            - dc_old
      keepData: PT168H
    undo:
      why: This step comes after the point of no return.
    why: "Without their resources, the old nodes cannot start again."
    expected: PT3M
    limit: PT168H
  - id: 670-forget-rebuild-dc_new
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
  - id: 680-await-cluster
    phase: aftercare
    title: Wait until the operator reports no error for orders
    apply:
      step: await-cluster
      name: orders
    undo:
      why: This step comes after the point of no return.
    why: "It has failed to change system_auth for as long as the old nodes were in the ring. Only a pass without an error sets up Reaper, Stargate and monitoring."
    expected: PT1M
    limit: PT1H
  - id: 690-await-reaper
    phase: aftercare
    title: Wait until Reaper runs on the new side
    apply:
      step: await-reaper
    undo:
      why: This step comes after the point of no return.
    why: Without repairs deleted rows come back after gc_grace_seconds.
    expected: PT1M
    limit: PT15M
overview:
  before:
    - name: dc_old
      place: aws us-east-1
      machines: 3 nodes
      free: 16GiB
  after:
    - name: dc_new
      place: aws us-east-1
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

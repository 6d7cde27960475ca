# A K8ssandra cluster that moves to another Kubernetes cluster, by contexts of a kubeconfig. docs/cassandra/k8ssandra.md explains it;
# changeplans/k8ssandra has its plan.
apiVersion: convoy/v1
kind: Inventory
fleet: k8ssandra
defaults: {environment: production, provider: aws, region: us-east-1}
clusters:
  - name: orders
    kind: cassandra
    version: 5.0.9
    tier: gold
    owner: {team: orders, contact: orders-oncall@example.com}
    datacenters:
      - {name: dc_old, racks: [{name: r1, nodes: 1}, {name: r2, nodes: 1}, {name: r3, nodes: 1}]}
    access: # the nodes' addresses and the superuser's login are found there
      jmx: {command: port-forward} # K8ssandra binds JMX to loopback
      kubernetes: {kubeconfig: file:/etc/convoy/kubeconfig, context: old, namespace: orders, cluster: orders}
    target:
      strategy: k8ssandra-new-cluster
      keepOldData: 7d
      access:
        kubernetes: {kubeconfig: file:/etc/convoy/kubeconfig, context: new, namespace: orders, cluster: orders}
      datacenters:
        - {name: dc_new, replaces: dc_old, racks: [{name: r1, nodes: 1}, {name: r2, nodes: 1}, {name: r3, nodes: 1}]}

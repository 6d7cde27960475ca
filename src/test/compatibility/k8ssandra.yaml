# The K8ssandra cluster of a fixture. The kubeconfig's path is relative to the server's working directory.
apiVersion: convoy/v1
kind: Inventory
fleet: kubernetes
defaults: {environment: development, provider: lab, region: loopback}
clusters:
  - name: shop
    kind: cassandra
    version: 5.0.9
    datacenters: [{name: dc-old, racks: [{name: r1, nodes: 1}, {name: r2, nodes: 1}]}]
    access:
      kubernetes: {kubeconfig: file:kubernetes/kubeconfig, context: old, namespace: shop, cluster: shop}
    target:
      strategy: k8ssandra-new-cluster
      access:
        kubernetes: {kubeconfig: file:kubernetes/kubeconfig, context: new, namespace: shop, cluster: shop}
      datacenters:
        - {name: dc-new, replaces: dc-old, racks: [{name: r1, nodes: 1}, {name: r2, nodes: 1}]}

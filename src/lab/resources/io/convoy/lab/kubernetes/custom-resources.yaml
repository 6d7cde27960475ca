# Minimal definitions of the K8ssandra resources that the lab uses. They check a few fields and keep all others.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: k8ssandraclusters.k8ssandra.io}
spec:
  group: k8ssandra.io
  scope: Namespaced
  names: {kind: K8ssandraCluster, plural: k8ssandraclusters}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              x-kubernetes-preserve-unknown-fields: true
              properties:
                auth: {type: boolean, default: true}
                externalDatacenters: {type: array, items: {type: string}}
                cassandra:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  properties:
                    datacenters:
                      type: array
                      items:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        required: [size]
                        properties:
                          size: {type: integer, minimum: 1}
                          stopped: {type: boolean, default: false}
            status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: cassandradatacenters.cassandra.datastax.com}
spec:
  group: cassandra.datastax.com
  scope: Namespaced
  names: {kind: CassandraDatacenter, plural: cassandradatacenters}
  versions:
    - name: v1beta1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
            status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: cassandratasks.control.k8ssandra.io}
spec:
  group: control.k8ssandra.io
  scope: Namespaced
  names: {kind: CassandraTask, plural: cassandratasks}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
            status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: clientconfigs.config.k8ssandra.io}
spec:
  group: config.k8ssandra.io
  scope: Namespaced
  names: {kind: ClientConfig, plural: clientconfigs}
  versions:
    - name: v1beta1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: {type: object, x-kubernetes-preserve-unknown-fields: true}

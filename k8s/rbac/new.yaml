# What Convoy may do in the Kubernetes cluster to which a K8ssandra cluster moves.
#
# Bound in one namespace, where the K8ssandraCluster shall be: here "orders". The operators' namespace is the usual one.
# Replace both, and the user: here the service account of Convoy's own pods. For another Kubernetes cluster it is the user of the kubeconfig.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: convoy-k8ssandra-new
rules:
  - apiGroups: [k8ssandra.io]
    resources: [k8ssandraclusters]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [cassandra.datastax.com]
    resources: [cassandradatacenters]
    verbs: [get, list]
  - apiGroups: [control.k8ssandra.io]
    resources: [cassandratasks]
    verbs: [get, delete]
  - apiGroups: [medusa.k8ssandra.io]
    resources: [medusabackupjobs]
    verbs: [get, create, patch]
  - apiGroups: [medusa.k8ssandra.io]
    resources: [medusabackups]
    verbs: [get]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create, patch, delete]
  # Only for "jmx: {command: port-forward}" in the inventory.
  - apiGroups: [""]
    resources: [pods/portforward]
    verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: convoy-k8ssandra-new
  namespace: orders
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: convoy-k8ssandra-new
subjects:
  - kind: ServiceAccount
    name: convoy
    namespace: convoy
---
# Finds the operators, other clusters that they look after, and the storage classes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: convoy-look-new
rules:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [list]
  - apiGroups: [k8ssandra.io]
    resources: [k8ssandraclusters]
    verbs: [list]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: convoy-look-new
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: convoy-look-new
subjects:
  - kind: ServiceAccount
    name: convoy
    namespace: convoy

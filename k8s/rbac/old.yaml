# What Convoy may do in the Kubernetes cluster that a K8ssandra cluster leaves.
#
# Bound in one namespace, where the K8ssandraCluster is: here "orders". The operators' namespace is the usual one.
# Replace both, and the user: here the service account of Convoy's own pods. For another Kubernetes cluster it is the user of the kubeconfig.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: convoy-k8ssandra-old
rules:
  - apiGroups: [k8ssandra.io]
    resources: [k8ssandraclusters]
    verbs: [get, list, delete]
  - apiGroups: [cassandra.datastax.com]
    resources: [cassandradatacenters]
    verbs: [get, list, patch]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list, delete]
  # Only for "jmx: {command: port-forward}" in the inventory.
  - apiGroups: [""]
    resources: [pods/portforward]
    verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: convoy-k8ssandra-old
  namespace: orders
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: convoy-k8ssandra-old
subjects:
  - kind: ServiceAccount
    name: convoy
    namespace: convoy
---
# Scales the operators to zero and up again.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: convoy-operators-old
  namespace: k8ssandra-operator
rules:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: convoy-operators-old
  namespace: k8ssandra-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: convoy-operators-old
subjects:
  - kind: ServiceAccount
    name: convoy
    namespace: convoy
---
# Finds the operators, and other clusters that they look after.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: convoy-look-old
rules:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [list]
  - apiGroups: [k8ssandra.io]
    resources: [k8ssandraclusters]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: convoy-look-old
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: convoy-look-old
subjects:
  - kind: ServiceAccount
    name: convoy
    namespace: convoy

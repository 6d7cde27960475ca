# Convoy's permissions in each separate data plane that will run a new datacenter.
#
# Replace the namespace of the Cassandra cluster ("orders") and the subject. The subject here is the service account of Convoy's pods;
# in another Kubernetes cluster it is the kubeconfig's user.
---
# Copies what the datacenters need, follows their rebuild, and restarts their backups.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: convoy-datacenters-new
rules:
  - apiGroups: [cassandra.datastax.com]
    resources: [cassandradatacenters]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  # These two rules show why pods do not start. The binding limits the second to its own namespace.
  - apiGroups: [""]
    resources: [events, resourcequotas]
    verbs: [list]
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [get, create, patch, delete]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list, delete]
  - apiGroups: [""]
    resources: [serviceaccounts]
    verbs: [get]
  - apiGroups: [control.k8ssandra.io]
    resources: [cassandratasks]
    verbs: [get, delete]
  - apiGroups: [medusa.k8ssandra.io]
    resources: [medusabackupjobs, medusabackupschedules]
    verbs: [get, create, patch]
  - apiGroups: [medusa.k8ssandra.io]
    resources: [medusabackups]
    verbs: [get]
  # This rule is needed only for "jmx: {command: port-forward}" in the inventory.
  - apiGroups: [""]
    resources: [pods/portforward]
    verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: convoy-datacenters-new
  namespace: orders
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: convoy-datacenters-new
subjects:
  - kind: ServiceAccount
    name: convoy
    namespace: convoy
---
# Finds the operators, the storage classes, and the worker nodes' zones and taints.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: convoy-find-operators-new
rules:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [list]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [list]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: convoy-find-operators-new
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: convoy-find-operators-new
subjects:
  - kind: ServiceAccount
    name: convoy
    namespace: convoy

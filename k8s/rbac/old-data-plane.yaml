# Convoy's permissions in each separate data plane that runs an old datacenter.
#
# Replace the namespace of the Cassandra cluster ("orders"), the operator's namespace and Deployment, and the subject. The subject here is the service account of Convoy's pods;
# in another Kubernetes cluster it is the kubeconfig's user.
---
# Reads the datacenters, protects their volumes, and deletes both at the end.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: convoy-datacenters-old
rules:
  - apiGroups: [cassandra.datastax.com]
    resources: [cassandradatacenters]
    verbs: [get, list, patch, delete]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [get]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list, delete]
  - apiGroups: [medusa.k8ssandra.io]
    resources: [medusabackupschedules]
    verbs: [list]
  # This rule is needed only for "jmx: {command: port-forward}" in the inventory.
  - apiGroups: [""]
    resources: [pods/portforward]
    verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: convoy-datacenters-old
  namespace: orders
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: convoy-datacenters-old
subjects:
  - kind: ServiceAccount
    name: convoy
    namespace: convoy
---
# Pauses and resumes cass-operator.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: convoy-cass-operator-old
  namespace: k8ssandra-operator
rules:
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [k8ssandra-operator-cass-operator]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: convoy-cass-operator-old
  namespace: k8ssandra-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: convoy-cass-operator-old
subjects:
  - kind: ServiceAccount
    name: convoy
    namespace: convoy
---
# Finds the operators.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: convoy-find-operators-old
rules:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: convoy-find-operators-old
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: convoy-find-operators-old
subjects:
  - kind: ServiceAccount
    name: convoy
    namespace: convoy

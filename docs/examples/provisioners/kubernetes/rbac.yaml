# The provisioner's account and rights: kubectl apply --namespace NAMESPACE --filename rbac.yaml
apiVersion: v1
kind: ServiceAccount
metadata: {name: convoy-provisioner}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: convoy-provisioner}
rules:
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, create, patch, delete]
  - apiGroups: [""]
    resources: [services, secrets, persistentvolumeclaims]
    verbs: [get, create, patch, delete]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: convoy-provisioner}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: convoy-provisioner}
subjects:
  - {kind: ServiceAccount, name: convoy-provisioner}

# As kustomize names them.
apiVersion: apps/v1
kind: Deployment
metadata: {name: k8ssandra-operator, namespace: k8ssandra-operator, uid: 00000000-0000-0000-0000-00000000000c}
spec:
  replicas: 1
  template: {spec: {containers: [{name: manager, image: "k8ssandra/k8ssandra-operator:v1.33.0"}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cass-operator-controller-manager, namespace: k8ssandra-operator, uid: 00000000-0000-0000-0000-00000000000d}
spec:
  replicas: 1
  template: {spec: {containers: [{name: manager, image: "k8ssandra/cass-operator:v1.33.0"}]}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: gp3}
provisioner: ebs.csi.aws.com
---
apiVersion: v1
kind: Node
metadata: {name: worker-a, labels: {topology.kubernetes.io/zone: us-east-1a}}
---
apiVersion: v1
kind: Node
metadata: {name: worker-b, labels: {topology.kubernetes.io/zone: us-east-1b}}
---
apiVersion: v1
kind: Node
metadata: {name: worker-c, labels: {topology.kubernetes.io/zone: us-east-1c}}

---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: convoy
  namespace: convoy
  labels:
    app.kubernetes.io/name: convoy
    app.kubernetes.io/instance: convoy
    app.kubernetes.io/version: "0.5.0"
  annotations:
    # The audit record and the state of every run outlive the release.
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 10Gi

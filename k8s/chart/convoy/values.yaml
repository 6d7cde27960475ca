# What each value means and which Secrets are needed: docs/kubernetes.md. A value that does not exist is refused.

# Instances that share one PostgreSQL. With database.own there is always one.
replicas: 2

image:
  repository: convoy
  # The chart's appVersion if empty.
  tag: ""
  # sha256:…; counts instead of the tag.
  digest: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

database:
  # A Secret with the keys url (jdbc:postgresql://HOST:5432/convoy), username and password.
  secret: convoy-database
  # Instead of that: a PostgreSQL inside the only instance, its data in a volume. To try Convoy out, and for small fleets.
  own: false
  storage: 10Gi
  # The cluster's default if empty.
  storageClass: ""

tokens:
  # A Secret whose key tokens is a tokens file: one "name:token role …" on each line.
  secret: convoy-tokens

# What inventories may name as "env:NAME" and "file:/etc/convoy/SECRET/KEY". Names of Secrets.
clusterSecrets:
  environment: []
  files: []
  # What inventories may name as "kubernetes:NAMESPACE/NAME", each as NAMESPACE/NAME. Convoy's service account gets a token, and may get
  # exactly these Secrets.
  kubernetes: []

# Convoy's settings by their names, for example convoy.four-eyes.environments: production
settings: {}

audit:
  # A PersistentVolumeClaim (ReadWriteMany) for the audit record's signed checkpoints. Without one they end with their pod.
  claim: ""

resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 1Gi

# ServiceMonitor, PrometheusRule (both need the Prometheus operator) and a dashboard for Grafana's sidecar.
monitoring:
  enabled: false
  # A Secret whose key token is a token with the role viewer for the whole fleet.
  tokenSecret: convoy-metrics
  # By which your Prometheus selects them.
  labels: {}

networkPolicy:
  enabled: true
  # Who may call Convoy besides pods of its own namespace: peers as NetworkPolicy has them.
  from: []

# Without a host there is none. Convoy speaks HTTP: set tlsSecret, or let the ingress controller add TLS by itself.
ingress:
  host: ""
  className: ""
  tlsSecret: ""
  annotations: {}

serviceAccount:
  annotations: {}
  # Lets Convoy move K8ssandra clusters of this very Kubernetes cluster, with the roles of k8s/rbac.
  token: false

podAnnotations: {}
nodeSelector: {}
tolerations: []

# docs/operations/kubernetes.md describes the installation and the Secrets. An unknown value is refused.

# Instances that share one PostgreSQL. With database.own there is always one.
replicas: 2

image:
  repository: convoy
  # The chart's appVersion if empty.
  tag: ""
  # sha256:…; takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

database:
  # A Secret with the keys url (jdbc:postgresql://HOST:5432/convoy), username and password.
  secret: convoy-database
  # Runs a single instance with an embedded PostgreSQL on a volume instead. For trials and small fleets.
  own: false
  storage: 10Gi
  # The cluster's default if empty.
  storageClass: ""

tokens:
  # A Secret whose key tokens is a tokens file: one "name:token role …" on each line.
  secret: convoy-tokens

# Single sign-on; see docs/operations/identity.md. It is on if issuer is set. An empty value keeps the default of its convoy.oidc setting.
oidc:
  issuer: ""
  clientId: ""
  # A Secret whose key client-secret is the secret of the console's client. A public client has none.
  secret: ""
  cliClientId: ""
  audience: ""
  scopes: []
  userClaim: ""
  groupsClaim: ""
  # https://INGRESS_HOST if empty and ingress.host is set. Links in notifications use it too.
  consoleUrl: ""
  # For example {name: sre, roles: [viewer, on-call@environment:production]}.
  groups: []

cassandra:
  # A Secret whose key password becomes CONVOY_CASSANDRA_PASSWORD, the password of the superuser that Convoy creates for itself.
  passwordSecret: ""

# What inventories may name as "env:NAME" and "file:/etc/convoy/SECRET/KEY". Names of Secrets.
clusterSecrets:
  environment: []
  files: []
  # What inventories may name as "kubernetes:NAMESPACE/NAME", each as NAMESPACE/NAME. Convoy's service account gets a token, and may get
  # exactly these Secrets.
  kubernetes: []
  # What inventories may name as "vault:MOUNT/PATH", as patterns with one *.
  vault: []

# The Vault from which "vault:" references are read. Set either kubernetesRole or appRoleSecret.
vault:
  address: ""
  # The role of Vault's Kubernetes login. The pod gets a service account token with the audience "vault".
  kubernetesRole: ""
  # A Secret with the keys role-id and secret-id.
  appRoleSecret: ""

logs:
  # One JSON object on each line, with the ids of the run and the step.
  json: false

# Convoy's settings by their names, for example convoy.four-eyes.environments: production
settings: {}

audit:
  # A PersistentVolumeClaim (ReadWriteMany) for the audit record's signed checkpoints. Without one they are lost with their pod.
  claim: ""
  # A Secret whose key audit.key signs checkpoints and exports. Exports need it, or the claim, because all pods must have the same key.
  keySecret: ""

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
  # The labels by which your Prometheus selects these objects.
  labels: {}

networkPolicy:
  enabled: true
  # NetworkPolicy peers that may call Convoy, besides the pods of its namespace. Include the ingress controller. If this is empty and
  # ingress.host is set, every caller is admitted.
  from: []
  # Additional egress rules. Link-local addresses are blocked by default.
  egress: []

# An Ingress is created only if host is set. Convoy speaks HTTP: set tlsSecret, or let the ingress controller add TLS by itself.
ingress:
  host: ""
  className: ""
  tlsSecret: ""
  annotations: {}

serviceAccount:
  # For exports to S3 with IRSA: eks.amazonaws.com/role-arn: arn:aws:iam::123456789012:role/convoy
  annotations: {}
  # Mounts the token, so that Convoy can use the roles of k8s/rbac in the Kubernetes cluster where it runs.
  token: false

# Additions to the pod, in Kubernetes' own format. k8s/chart/eks.yaml uses them to install a kubeconfig's login command.
initContainers: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

podAnnotations: {}
podLabels: {}
priorityClassName: ""
affinity: {}
nodeSelector: {}
tolerations: []

---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: convoy
  namespace: convoy
  labels:
    app.kubernetes.io/name: convoy
    app.kubernetes.io/instance: convoy
    app.kubernetes.io/version: "0.5.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: convoy
      app.kubernetes.io/instance: convoy
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - port: http
      from:
        - podSelector: {}
  egress:
    # DNS, which may have a link-local address.
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    # The migrated clusters may be anywhere, except at the addresses of the cloud metadata services.
    - to:
        - namespaceSelector: {}
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [169.254.0.0/16]
        - ipBlock:
            cidr: "::/0"
            except: ["fe80::/10", "fd00:ec2::254/128"]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: convoy
  namespace: convoy
  labels:
    app.kubernetes.io/name: convoy
    app.kubernetes.io/instance: convoy
    app.kubernetes.io/version: "0.5.0"
spec:
  # Not minAvailable: that would keep the node of a single instance from ever being drained.
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: convoy
      app.kubernetes.io/instance: convoy
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: convoy
  namespace: convoy
  labels:
    app.kubernetes.io/name: convoy
    app.kubernetes.io/instance: convoy
    app.kubernetes.io/version: "0.5.0"
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: convoy
  namespace: convoy
  labels:
    app.kubernetes.io/name: convoy
    app.kubernetes.io/instance: convoy
    app.kubernetes.io/version: "0.5.0"
data:
  application.properties: |
    # Convoy's settings; secrets are in the environment.
---
apiVersion: v1
kind: Service
metadata:
  name: convoy
  namespace: convoy
  labels:
    app.kubernetes.io/name: convoy
    app.kubernetes.io/instance: convoy
    app.kubernetes.io/version: "0.5.0"
spec:
  selector:
    app.kubernetes.io/name: convoy
    app.kubernetes.io/instance: convoy
  ports:
    - name: http
      protocol: TCP
      port: 8080
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: convoy
  namespace: convoy
  labels:
    app.kubernetes.io/name: convoy
    app.kubernetes.io/instance: convoy
    app.kubernetes.io/version: "0.5.0"
spec:
  replicas: 2
  # The old version keeps working with the new version's database schema.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/name: convoy
      app.kubernetes.io/instance: convoy
  template:
    metadata:
      labels:
        app.kubernetes.io/name: convoy
        app.kubernetes.io/instance: convoy
      annotations:
        convoy.io/settings: 44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a
    spec:
      serviceAccountName: convoy
      automountServiceAccountToken: false
      enableServiceLinks: false
      # This leaves time to finish the polls in progress and to notify the other instances.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # By default the kubelet makes every file group-writable at each mount, and Convoy refuses such a home directory.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: convoy
              app.kubernetes.io/instance: convoy
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: convoy
              app.kubernetes.io/instance: convoy
      containers:
        - name: convoy
          image: "convoy:0.5.0"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          ports:
            - name: http
              containerPort: 8080
          env:
            - name: QUARKUS_HTTP_HOST
              value: 0.0.0.0
            # A terminating pod keeps answering until the Service has stopped sending requests to it.
            - name: QUARKUS_SHUTDOWN_DELAY
              value: 5s
            - name: QUARKUS_SHUTDOWN_TIMEOUT
              value: 10s
            - name: CONVOY_HOME
              value: /var/lib/convoy/home
            - name: CONVOY_TOKENS_FILE
              value: /etc/convoy-tokens/tokens
            - name: QUARKUS_DATASOURCE_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: convoy-database
                  key: password
            - name: QUARKUS_DATASOURCE_JDBC_URL
              valueFrom:
                secretKeyRef:
                  name: convoy-database
                  key: url
            - name: QUARKUS_DATASOURCE_USERNAME
              valueFrom:
                secretKeyRef:
                  name: convoy-database
                  key: username
          # Convoy migrates its database before it answers, which may take minutes.
          startupProbe:
            httpGet:
              path: /q/health/started
              port: http
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          # Liveness does not depend on the database, because a restart would not repair it.
          livenessProbe:
            httpGet:
              path: /q/health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          # Readiness fails if the database is unavailable, the scheduler has stalled or the disk is full.
          readinessProbe:
            httpGet:
              path: /q/health/ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 2
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          volumeMounts:
            - name: home
              mountPath: /var/lib/convoy
            - name: temporary
              mountPath: /tmp
            - name: settings
              mountPath: /convoy/config
              readOnly: true
            - name: tokens
              mountPath: /etc/convoy-tokens
              readOnly: true
      volumes:
        - name: home
          emptyDir:
            sizeLimit: 1Gi
        - name: temporary
          emptyDir:
            sizeLimit: 1Gi
        - name: settings
          configMap:
            name: convoy
        # Convoy refuses tokens that every user can read.
        - name: tokens
          secret:
            secretName: convoy-tokens
            defaultMode: 288 # 0440

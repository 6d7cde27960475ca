apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "convoy.metadata" . | nindent 2 }}
spec:
  {{- if .Values.database.own }}
  replicas: 1
  # Two pods cannot share the files of one embedded PostgreSQL.
  strategy:
    type: Recreate
  {{- else }}
  replicas: {{ .Values.replicas }}
  # The old version keeps working with the new version's database schema.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  {{- end }}
  selector:
    matchLabels:
      {{- include "convoy.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- with omit .Values.podLabels "app.kubernetes.io/name" "app.kubernetes.io/instance" }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- include "convoy.selector" . | nindent 8 }}
      annotations:
        convoy.io/settings: {{ toJson .Values.settings | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "convoy.name" . }}
      automountServiceAccountToken: {{ or .Values.serviceAccount.token (not (empty .Values.clusterSecrets.kubernetes)) }}
      enableServiceLinks: false
      # This leaves time to finish the polls in progress and to notify the other instances.
      terminationGracePeriodSeconds: 60
      securityContext:
        {{- include "convoy.pod-rights" . | nindent 8 }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . }}
        {{- end }}
      {{- end }}
      {{- if not .Values.database.own }}
      topologySpreadConstraints:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "convoy.selector" $ | nindent 14 }}
        {{- end }}
      {{- end }}
      {{- with .Values.initContainers }}
      initContainers:
        {{- range . }}
        {{- $defaults := dict "securityContext" (include "convoy.container-rights" $ | fromYaml) }}
        - {{ toYaml (mergeOverwrite $defaults .) | nindent 10 | trim }}
        {{- end }}
      {{- end }}
      containers:
        - name: convoy
          image: {{ include "convoy.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext:
            {{- include "convoy.container-rights" . | nindent 12 }}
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
            {{- with .Values.clusterSecrets.kubernetes }}
            - name: CONVOY_SECRETS_KUBERNETES
              value: {{ join "," . | quote }}
            {{- end }}
            {{- if not .Values.database.own }}
            {{- range $variable, $key := dict "URL" "url" "USERNAME" "username" "PASSWORD" "password" }}
            - name: QUARKUS_DATASOURCE_{{ if eq $key "url" }}JDBC_{{ end }}{{ $variable }}
              valueFrom:
                secretKeyRef:
                  name: {{ $.Values.database.secret }}
                  key: {{ $key }}
            {{- end }}
            {{- end }}
            {{- with .Values.cassandra.passwordSecret }}
            - name: CONVOY_CASSANDRA_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ . }}
                  key: password
            {{- end }}
            {{- if and .Values.oidc.issuer .Values.oidc.secret }}
            - name: OIDC_CLIENT_SECRET
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.oidc.secret }}
                  key: client-secret
            {{- end }}
            {{- with .Values.audit.keySecret }}
            - name: CONVOY_AUDIT_KEY
              value: env:CONVOY_SIGNING_KEY
            - name: CONVOY_SIGNING_KEY
              valueFrom:
                secretKeyRef:
                  name: {{ . }}
                  key: audit.key
            {{- end }}
            {{- if .Values.logs.json }}
            - name: QUARKUS_LOG_CONSOLE_JSON_ENABLED
              value: "true"
            {{- end }}
            {{- with .Values.clusterSecrets.vault }}
            - name: CONVOY_SECRETS_VAULT
              value: {{ join "," . | quote }}
            {{- end }}
            {{- with .Values.vault.address }}
            {{- if eq (empty $.Values.vault.kubernetesRole) (empty $.Values.vault.appRoleSecret) }}
            {{- fail "vault.address needs either vault.kubernetesRole or vault.appRoleSecret" }}
            {{- end }}
            - name: CONVOY_VAULT_ADDRESS
              value: {{ . | quote }}
            {{- end }}
            {{- with .Values.vault.kubernetesRole }}
            - name: CONVOY_VAULT_KUBERNETES_ROLE
              value: {{ . | quote }}
            - name: CONVOY_VAULT_TOKEN_FILE
              value: /var/run/secrets/vault/token
            {{- end }}
            {{- with .Values.vault.appRoleSecret }}
            - name: CONVOY_VAULT_ROLE_ID
              valueFrom:
                secretKeyRef:
                  name: {{ . }}
                  key: role-id
            - name: CONVOY_VAULT_SECRET_ID
              value: env:CONVOY_APPROLE_SECRET_ID
            - name: CONVOY_APPROLE_SECRET_ID
              valueFrom:
                secretKeyRef:
                  name: {{ . }}
                  key: secret-id
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with .Values.clusterSecrets.environment }}
          envFrom:
            {{- range . }}
            - secretRef:
                name: {{ . }}
            {{- end }}
          {{- end }}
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
            {{- toYaml .Values.resources | nindent 12 }}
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
            {{- range .Values.clusterSecrets.files }}
            - name: secret-{{ . | replace "." "-" }}
              mountPath: /etc/convoy/{{ . }}
              readOnly: true
            {{- end }}
            {{- if .Values.vault.kubernetesRole }}
            - name: vault-token
              mountPath: /var/run/secrets/vault
              readOnly: true
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: home
          {{- if .Values.database.own }}
          persistentVolumeClaim:
            claimName: {{ include "convoy.name" . }}
          {{- else if .Values.audit.claim }}
          persistentVolumeClaim:
            claimName: {{ .Values.audit.claim }}
          {{- else }}
          emptyDir:
            sizeLimit: 1Gi
          {{- end }}
        - name: temporary
          emptyDir:
            sizeLimit: 1Gi
        - name: settings
          configMap:
            name: {{ include "convoy.name" . }}
        # Convoy refuses tokens that every user can read.
        - name: tokens
          secret:
            secretName: {{ .Values.tokens.secret }}
            defaultMode: 288 # 0440
        {{- range .Values.clusterSecrets.files }}
        - name: secret-{{ . | replace "." "-" }}
          secret:
            secretName: {{ . }}
            defaultMode: 288 # 0440
        {{- end }}
        {{- if .Values.vault.kubernetesRole }}
        - name: vault-token
          projected:
            sources:
              - serviceAccountToken:
                  path: token
                  audience: vault
                  expirationSeconds: 3600
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}

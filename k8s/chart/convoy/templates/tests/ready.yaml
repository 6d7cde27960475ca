apiVersion: v1
kind: Pod
metadata:
  name: {{ include "convoy.name" . }}-ready
  namespace: {{ .Release.Namespace }}
  annotations:
    helm.sh/hook: test
    # The pod stays until the next test, because "helm test --logs" reads its log after it has ended.
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  securityContext:
    {{- include "convoy.pod-rights" . | nindent 4 }}
  {{- with .Values.image.pullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ . }}
    {{- end }}
  {{- end }}
  containers:
    - name: ready
      image: {{ include "convoy.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command: [java, -cp, "/convoy/app/*", io.convoy.cli.server.ReadinessProbe]
      args: ["http://{{ include "convoy.name" . }}:8080"]
      securityContext:
        {{- include "convoy.container-rights" . | nindent 8 }}
      resources:
        requests:
          cpu: 100m
          memory: 64Mi
        limits:
          memory: 128Mi
      volumeMounts:
        - name: temporary
          mountPath: /tmp
  volumes:
    - name: temporary
      emptyDir: {}

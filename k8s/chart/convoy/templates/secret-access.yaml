{{- $namesByNamespace := dict }}
{{- range .Values.clusterSecrets.kubernetes }}
{{- $namespace := dir . }}
{{- $_ := set $namesByNamespace $namespace (append (get $namesByNamespace $namespace | default list) (base .)) }}
{{- end }}
{{- $name := printf "%s-%s-secrets" .Release.Namespace (include "convoy.name" .) }}
{{- range $namespace, $names := $namesByNamespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "convoy.selector" $ | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: {{ toJson $names }}
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "convoy.selector" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ include "convoy.name" $ }}
    namespace: {{ $.Release.Namespace }}
{{- end }}

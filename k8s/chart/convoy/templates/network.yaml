{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "convoy.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "convoy.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - port: http
      {{- /* An ingress controller may be in any namespace, or a load balancer outside the cluster. A rule without "from" admits both. */}}
      {{- if or .Values.networkPolicy.from (not .Values.ingress.host) }}
      from:
        - podSelector: {}
        {{- with .Values.networkPolicy.from }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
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
    {{- with .Values.networkPolicy.egress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}

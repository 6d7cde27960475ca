---
apiVersion: v1
kind: ConfigMap
metadata:
  name: convoy-dashboard
  namespace: convoy
  labels:
    app.kubernetes.io/name: convoy
    app.kubernetes.io/instance: convoy
    grafana_dashboard: "1"
data:
  convoy.json: |
    {
     "uid": "convoy",
     "title": "Convoy",
     "tags": [
      "convoy"
     ],
     "schemaVersion": 39,
     "version": 1,
     "editable": true,
     "refresh": "30s",
     "time": {
      "from": "now-6h",
      "to": "now"
     },
     "templating": {
      "list": [
       {
        "name": "datasource",
        "label": "Prometheus",
        "type": "datasource",
        "query": "prometheus"
       },
       {
        "name": "namespace",
        "label": "Namespace",
        "type": "query",
        "datasource": {
         "type": "prometheus",
         "uid": "${datasource}"
        },
        "query": "label_values(convoy_holds, namespace)",
        "refresh": 2,
        "includeAll": true,
        "allValue": ".*",
        "current": {
         "text": "All",
         "value": "$__all"
        }
       }
      ]
     },
     "panels": [
      {
       "id": 1,
       "type": "stat",
       "title": "Running",
       "description": "Clusters that are being moved now",
       "gridPos": {
        "x": 0,
        "y": 0,
        "w": 4,
        "h": 4
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "max(convoy_runs{namespace=~\"$namespace\",state=\"running\"})",
         "legendFormat": "",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      },
      {
       "id": 2,
       "type": "stat",
       "title": "Need a person",
       "description": "Runs that wait for a decision by an operator",
       "gridPos": {
        "x": 4,
        "y": 0,
        "w": 4,
        "h": 4
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "max(convoy_runs{namespace=~\"$namespace\",state=\"needs_attention\"})",
         "legendFormat": "",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      },
      {
       "id": 3,
       "type": "stat",
       "title": "Moved",
       "description": "Runs that have succeeded",
       "gridPos": {
        "x": 8,
        "y": 0,
        "w": 4,
        "h": 4
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "max(convoy_runs{namespace=~\"$namespace\",state=\"succeeded\"})",
         "legendFormat": "",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      },
      {
       "id": 4,
       "type": "stat",
       "title": "Holds",
       "description": "Active holds",
       "gridPos": {
        "x": 12,
        "y": 0,
        "w": 4,
        "h": 4
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "max(convoy_holds{namespace=~\"$namespace\"})",
         "legendFormat": "",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      },
      {
       "id": 5,
       "type": "stat",
       "title": "Limits reached",
       "description": "Limits of the program under which nothing more can start",
       "gridPos": {
        "x": 16,
        "y": 0,
        "w": 4,
        "h": 4
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "max(convoy_limits_reached{namespace=~\"$namespace\"})",
         "legendFormat": "",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      },
      {
       "id": 6,
       "type": "stat",
       "title": "Instances",
       "description": "Instances that answer",
       "gridPos": {
        "x": 20,
        "y": 0,
        "w": 4,
        "h": 4
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "count(convoy_holds{namespace=~\"$namespace\"})",
         "legendFormat": "",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      },
      {
       "id": 7,
       "type": "timeseries",
       "title": "Runs by state",
       "description": "",
       "gridPos": {
        "x": 0,
        "y": 4,
        "w": 12,
        "h": 8
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short",
         "custom": {
          "stacking": {
           "mode": "normal"
          },
          "fillOpacity": 30
         }
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "max by (state) (convoy_runs{namespace=~\"$namespace\"})",
         "legendFormat": "{{state}}",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      },
      {
       "id": 8,
       "type": "timeseries",
       "title": "Attempts at steps",
       "description": "Failed attempts are retried; investigate if there are many",
       "gridPos": {
        "x": 12,
        "y": 4,
        "w": 12,
        "h": 8
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "max by (result) (convoy_attempts{namespace=~\"$namespace\"})",
         "legendFormat": "{{result}}",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      },
      {
       "id": 9,
       "type": "timeseries",
       "title": "Lateness",
       "description": "The delay of the most overdue poll. More than a few seconds means that the instances are overloaded",
       "gridPos": {
        "x": 0,
        "y": 12,
        "w": 12,
        "h": 8
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "max(convoy_lateness_seconds{namespace=~\"$namespace\"})",
         "legendFormat": "longest wait",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      },
      {
       "id": 10,
       "type": "timeseries",
       "title": "Webhooks",
       "description": "Events that subscribers have not taken yet, and subscribers whose last delivery failed",
       "gridPos": {
        "x": 12,
        "y": 12,
        "w": 12,
        "h": 8
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "max(convoy_webhooks_waiting{namespace=~\"$namespace\"})",
         "legendFormat": "events waiting",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        },
        {
         "refId": "B",
         "expr": "max(convoy_webhooks_failing{namespace=~\"$namespace\"})",
         "legendFormat": "subscribers failing",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      },
      {
       "id": 11,
       "type": "timeseries",
       "title": "Answers of the API",
       "description": "By status",
       "gridPos": {
        "x": 0,
        "y": 20,
        "w": 12,
        "h": 8
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "reqps"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "sum by (status) (rate(http_server_requests_seconds_count{namespace=~\"$namespace\"}[5m]))",
         "legendFormat": "{{status}}",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      },
      {
       "id": 12,
       "type": "timeseries",
       "title": "Memory and connections",
       "description": "Heap of each instance, and its connections to PostgreSQL",
       "gridPos": {
        "x": 12,
        "y": 20,
        "w": 12,
        "h": 8
       },
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "fieldConfig": {
        "defaults": {
         "unit": "short"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "expr": "sum by (pod) (jvm_memory_used_bytes{namespace=~\"$namespace\",area=\"heap\"}) / 1024 / 1024",
         "legendFormat": "{{pod}} heap, MiB",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        },
        {
         "refId": "B",
         "expr": "sum by (pod) (agroal_active_count{namespace=~\"$namespace\"})",
         "legendFormat": "{{pod}} connections",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         }
        }
       ]
      }
     ]
    }
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: convoy
  namespace: convoy
  labels:
    app.kubernetes.io/name: convoy
    app.kubernetes.io/instance: convoy
    app.kubernetes.io/version: "0.5.0"
spec:
  groups:
    - name: convoy
      rules:
        - alert: ConvoyDoesNotAnswer
          expr: absent(up{namespace="convoy",service="convoy"} == 1)
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: No instance of Convoy answers
            description: Runs do not advance, and schema freezes stay in place. The first lines of a pod's log say why it does not start.
        - alert: ConvoyDatabaseAway
          # A metric that Convoy cannot read is NaN, which differs from itself.
          expr: max(convoy_holds{namespace="convoy",service="convoy"}) != max(convoy_holds{namespace="convoy",service="convoy"})
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: Convoy cannot use its database
            description: Runs continue automatically when PostgreSQL answers again. See GET /q/health/ready.
        - alert: ConvoyNeedsAttention
          expr: max(convoy_runs{namespace="convoy",service="convoy",state="needs_attention"}) > 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} clusters wait for a person'
            description: "convoy get clusters --state needs_attention lists them, convoy explain CLUSTER says why."
        - alert: ConvoyLate
          expr: max(convoy_lateness_seconds{namespace="convoy",service="convoy"}) > 60
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'A run has been due for {{ $value | humanizeDuration }}'
            description: The instances cannot keep up. Give them more processors, or raise convoy.execution.workers.
        - alert: ConvoyUnreadable
          expr: max(convoy_unreadable{namespace="convoy",service="convoy"}) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'Convoy cannot read {{ $value }} rows of its database'
            description: GET /api/v1/unreadable names them.
        - alert: ConvoyWebhooksFail
          expr: max(convoy_webhooks_failing{namespace="convoy",service="convoy"}) > 0
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} subscribers do not accept events'
            description: GET /api/v1/subscribers says what they answer.
        - alert: ConvoyExportStuck
          expr: max(convoy_export_stuck{namespace="convoy",service="convoy"}) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} exports of the audit record are stuck'
            description: GET /api/v1/exports says why.
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: convoy
  namespace: convoy
  labels:
    app.kubernetes.io/name: convoy
    app.kubernetes.io/instance: convoy
    app.kubernetes.io/version: "0.5.0"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: convoy
      app.kubernetes.io/instance: convoy
  endpoints:
    - port: http
      path: /q/metrics
      interval: 30s
      authorization:
        credentials:
          name: convoy-metrics
          key: token

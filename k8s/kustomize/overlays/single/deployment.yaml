apiVersion: apps/v1
kind: Deployment
metadata:
  name: convoy
  namespace: convoy
spec:
  replicas: 1
  # Two pods cannot share the files of one embedded PostgreSQL.
  strategy:
    type: Recreate
    rollingUpdate: null
  template:
    spec:
      topologySpreadConstraints: null
      containers:
        - name: convoy
          env:
            - name: QUARKUS_DATASOURCE_JDBC_URL
              $patch: delete
            - name: QUARKUS_DATASOURCE_USERNAME
              $patch: delete
            - name: QUARKUS_DATASOURCE_PASSWORD
              $patch: delete
      volumes:
        - name: home
          emptyDir: null
          persistentVolumeClaim:
            claimName: convoy

apiVersion: v2
name: convoy
description: Moves fleets of Apache Cassandra and Apache Kafka clusters, with no downtime and no lost data
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.20.0-0"
icon: data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E%3Cpath d='M1 3h6v10H1zm8 3h6v7H9z'/%3E%3C/svg%3E

# The program that moves inventory/fleet-2023.yaml, five to ten clusters at any time. Simulate it:
#   ./convoy simulate inventory/fleet-2023.yaml --program inventory/program-2023.yaml --from 2023-03-01
apiVersion: convoy/v1
kind: Program
limits:
  clusters: 10
  onCall: {people: 5, clustersEach: 2}
  rules:
    - {by: kind, only: cassandra, clusters: 5}
    - {by: region, clusters: 4, nodes: 150}
    - {by: team, clusters: 2}
    - {by: tier, only: gold, clusters: 4}
    - {by: zookeeper, clusters: 1}
    - {by: fleet, nodes: 300, bytesPerSecond: 8GiB, pastReturn: 4}
windows:
  - {name: america-east, select: "region=aws/us-east-1,gcp/us-east1", timeZone: America/New_York, days: [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY], from: "08:00", to: "18:00"}
  - {name: america-west, select: region=aws/us-west-2, timeZone: America/Los_Angeles, days: [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY], from: "08:00", to: "18:00"}
  - {name: europe-west, select: region=aws/eu-west-1, timeZone: Europe/Dublin, days: [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY], from: "08:00", to: "18:00"}
  - {name: europe-central, select: region=gcp/europe-west1, timeZone: Europe/Brussels, days: [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY], from: "08:00", to: "18:00"}
  - {name: australia, select: region=aws/ap-southeast-2, timeZone: Australia/Sydney, days: [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY], from: "08:00", to: "18:00"}
  - {name: copies, select: "tier!=gold", work: copy, from: "00:00", to: "00:00"}
freezes:
  - {name: easter, from: 2023-04-07, to: 2023-04-10, reason: "few people are there"}
  - {name: peak-season, select: tier=gold, timeZone: America/New_York, from: 2023-11-20, to: 2023-11-28, reason: "the busiest week of the year"}
  - {name: year-end, from: "2023-12-15T18:00", to: "2024-01-08T06:00", reason: "the books are closed"}
waves:
  - name: pilots
    select: kind=kafka; tier=bronze; nodes<=6
    order: SMALLEST_FIRST
    pilots: 4
    clusterSoak: P2D
    soak: P3D
    failures: {count: 1}
  - name: streams-small
    select: kind=kafka; tier!=gold; nodes<=9
    order: SMALLEST_FIRST
    after: [pilots]
    clusterSoak: P1D
    failures: {share: 0.1}
  - name: streams-large
    select: kind=kafka; tier!=gold
    order: LONGEST_FIRST
    after: [pilots]
    pilots: 2
    clusterSoak: P1D
    failures: {share: 0.1}
  - name: streams-gold
    select: kind=kafka
    order: LONGEST_FIRST
    after: [streams-small]
    pilots: 2
    clusterSoak: P1D
    failures: {count: 2}
  - name: stores-small
    select: kind=cassandra; tier!=gold; nodes<=18
    order: SMALLEST_FIRST
    after: [streams-small]
    pilots: 2
    clusterSoak: P1D
    failures: {share: 0.1}
  - name: stores-large
    select: kind=cassandra
    order: LONGEST_FIRST
    after: [streams-small]
    pilots: 1
    clusterSoak: P2D
    failures: {count: 2}
dependencies:
  - {clusters: kind=cassandra, after: kind=kafka, sharing: team}
failures: {share: 0.05}

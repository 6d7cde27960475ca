# The program with which `convoy sandbox` moves inventory/fleet-2023.yaml. Its limits keep Cassandra and Kafka
# clusters moving side by side.
apiVersion: convoy/v1
kind: Program
limits:
  clusters: 12
  onCall: {people: 6, clustersEach: 2}
  rules:
    - {by: kind, only: cassandra, clusters: 5}
    - {by: kind, only: kafka, clusters: 8}
    - {by: region, clusters: 4, nodes: 150}
    - {by: team, clusters: 2}
    - {by: zookeeper, clusters: 1}
    - {by: fleet, pastReturn: 4}
windows:
  - {name: america, select: "region=*/us-*", timeZone: America/Chicago, days: [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY], from: "06:00", to: "22:00"}
  - {name: europe, select: "region=*/eu*", timeZone: Europe/Brussels, days: [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY], from: "06:00", to: "22:00"}
  - {name: australia, select: "region=*/ap-*", timeZone: Australia/Sydney, days: [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY], from: "06:00", to: "22:00"}
  - {name: copies, select: "tier!=gold", work: copy, from: "00:00", to: "00:00"}
waves:
  - {name: pilots, select: "tier=bronze; nodes<=3", order: SMALLEST_FIRST, clusterSoak: P1D, soak: P2D, failures: {count: 1}}
  - {name: bronze, select: "tier=bronze", order: SMALLEST_FIRST, after: [pilots], failures: {count: 3}}
  - {name: silver-stores, select: "tier=silver; kind=cassandra", order: SMALLEST_FIRST, after: [pilots], clusterSoak: P1D, failures: {count: 3}}
  - {name: silver-streams, select: "tier=silver", order: SMALLEST_FIRST, after: [pilots], clusterSoak: P1D, failures: {count: 3}}
  - {name: gold-streams, select: "kind=kafka", order: LONGEST_FIRST, after: [silver-streams], pilots: 2, clusterSoak: P1D, failures: {count: 2}}
  - {name: gold-stores, select: "kind=cassandra", order: LONGEST_FIRST, after: [silver-stores], pilots: 1, clusterSoak: P2D, failures: {count: 2}}
pace: {answers: PT2H}

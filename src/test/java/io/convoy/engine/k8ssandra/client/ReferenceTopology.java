package io.convoy.engine.k8ssandra.client;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.common.base.TestProofs;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.migration.execution.run.PollCache;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.TestStreams;
import io.convoy.migration.execution.run.WindDown;
import io.convoy.migration.execution.store.JsonNotes;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Six Kubernetes clusters in memory: an old and a new control plane, each with the data planes {@code east} and {@code
 * west}. The clusters {@code orders}, {@code carts} and {@code users} share the namespace {@code shop}, the operators and a
 * backup key, and each has a datacenter {@code east} and a datacenter {@code west}.
 */
public final class ReferenceTopology implements KubernetesClients {

    public static final List<String> CLUSTERS = List.of("orders", "carts", "users");
    public static final List<String> REGIONS = List.of("east", "west");
    public static final String NAMESPACE = "shop";
    public static final String OPERATORS = "k8ssandra-operator";

    private final Map<String, InMemoryKubernetesApi> planes = new TreeMap<>();

    public ReferenceTopology() {
        for (String side : List.of("old", "new")) {
            addOperators(side, true);
            REGIONS.forEach(region -> addOperators(side + "-" + region, false));
        }
        CLUSTERS.forEach(this::addCluster);
    }

    public InMemoryKubernetesApi plane(String context) {
        return Objects.requireNonNull(planes.get(context), context);
    }

    @Override
    public KubernetesApi getApi(KubernetesAccess access) {
        return plane(access.context().orElseThrow());
    }

    /** Returns the inventory entry of a cluster, with further keys in its target's Kubernetes settings. */
    public static Cluster inventory(String name, String targetKeys) {
        String text = """
        apiVersion: convoy/v1
        kind: Inventory
        fleet: shop
        defaults: {environment: production, provider: aws, region: us-east-1}
        clusters:
          - name: NAME
            kind: cassandra
            version: 5.0.9
            datacenters:
              - {name: east, racks: [{name: default, nodes: 3}]}
              - {name: west, racks: [{name: default, nodes: 3}]}
            access:
              kubernetes: {kubeconfig: "file:/etc/convoy/kubeconfig", context: old, namespace: shop, cluster: NAME,
                contexts: {east: old-east, west: old-west}}
            target:
              strategy: k8ssandra-new-cluster
              access:
                kubernetes: {kubeconfig: "file:/etc/convoy/kubeconfig", context: new, namespace: shop, cluster: NAME,
                  contexts: {east: new-east, west: new-west}, TARGET_KEYS}
              datacenters:
                - {name: NAME_east2, replaces: east, racks: [{name: default, nodes: 3}]}
                - {name: NAME_west2, replaces: west, racks: [{name: default, nodes: 3}]}
        """.replace("NAME", name).replace("TARGET_KEYS", targetKeys);
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readFleet(text.getBytes(StandardCharsets.UTF_8), ImportFormat.YAML, Fleet.DEFAULT_NAME)
                .clusters()
                .get(0);
    }

    public static StepContext stepContext(String cluster) {
        return new StepContext(
                new RunId(new UUID(0, CLUSTERS.indexOf(cluster))),
                new StepId("010-a"),
                RunState.Direction.FORWARD,
                inventory(cluster, ""),
                1,
                Instant.EPOCH,
                Instant.EPOCH,
                Optional.empty(),
                JsonNotes.empty(),
                TestProofs.EVERYTHING,
                WindDown.notRequested(),
                new TestStreams(),
                PollCache.NONE);
    }

    private void addOperators(String context, boolean isControlPlane) {
        planes.put(context, new InMemoryKubernetesApi());
        plane(context).putYaml("""
        kind: Deployment
        metadata: {name: k8ssandra-operator, namespace: k8ssandra-operator, uid: CONTEXT-1}
        spec:
          template:
            spec:
              containers:
                - {image: "k8ssandra/k8ssandra-operator:v1.32.5", env: [{name: K8SSANDRA_CONTROL_PLANE, value: "MODE"}]}
        ---
        kind: Deployment
        metadata: {name: k8ssandra-operator-cass-operator, namespace: k8ssandra-operator, uid: CONTEXT-2}
        spec: {template: {spec: {containers: [{image: "k8ssandra/cass-operator:v1.30.3"}]}}}
        ---
        kind: StorageClass
        metadata: {name: gp3}
        """.replace("CONTEXT", context).replace("MODE", String.valueOf(isControlPlane)));
    }

    private void addCluster(String name) {
        plane("old").putYaml("""
        kind: K8ssandraCluster
        metadata: {name: NAME, namespace: shop, finalizers: [k8ssandracluster.k8ssandra.io/finalizer]}
        spec:
          reaper: {httpManagement: {enabled: true}}
          medusa: {medusaConfigurationRef: {name: bucket}, storageProperties: {prefix: NAME}}
          cassandra:
            serverVersion: 5.0.9
            serverEncryptionStores: {keystoreSecretRef: {name: stores}}
            storageConfig:
              cassandraDataVolumeClaimSpec: {storageClassName: gp3, resources: {requests: {storage: 500Gi}}}
            datacenters:
              - {metadata: {name: NAME-east}, datacenterName: east, k8sContext: east, size: 3}
              - {metadata: {name: NAME-west}, datacenterName: west, k8sContext: west, size: 3}
        ---
        kind: MedusaConfiguration
        metadata: {name: bucket, namespace: shop}
        spec: {storageProperties: {bucketName: backups, storageSecretRef: {name: bucket-key}}}
        """.replace("NAME", name));
        Stream.of(name + "-superuser", name + "-reaper", name + "-reaper-ui", name + "-medusa", "bucket-key")
                .forEach(secret -> addSecret("old", secret, "secret"));
        REGIONS.forEach(region -> addDatacenter(name, region));
    }

    /** Adds a secret with the user name {@code admin} and this password. */
    public void addSecret(String context, String name, String password) {
        plane(context)
                .putYaml("{kind: Secret, metadata: {name: " + name
                        + ", namespace: shop}, data: {username: YWRtaW4=, password: '"
                        + Base64.getEncoder().encodeToString(password.getBytes(StandardCharsets.UTF_8)) + "'}}");
    }

    /** Adds a datacenter whose claims have Cassandra's name as their label, as cass-operator wrote it up to 1.22. */
    private void addDatacenter(String cluster, String region) {
        InMemoryKubernetesApi plane = plane("old-" + region);
        plane.putYaml("""
        kind: CassandraDatacenter
        metadata:
          name: NAME-REGION
          namespace: shop
          labels: {k8ssandra.io/cluster-name: NAME}
          finalizers: [finalizer.cassandra.datastax.com]
        spec: {clusterName: NAME, datacenterName: REGION, size: 3, serverType: cassandra, serverVersion: 5.0.9}
        status: {cassandraOperatorProgress: Ready, conditions: [{type: Ready, status: "True"}]}
        ---
        kind: PersistentVolumeClaim
        metadata:
          name: data-NAME-REGION
          uid: claim-NAME-REGION
          namespace: shop
          labels: {cassandra.datastax.com/cluster: NAME, cassandra.datastax.com/datacenter: REGION}
        ---
        kind: MedusaBackupSchedule
        metadata: {name: daily-NAME, namespace: shop}
        spec: {cronSchedule: 0 1 * * *, backupSpec: {cassandraDatacenter: NAME-REGION, backupType: full}}
        ---
        kind: MedusaBackupSchedule
        metadata: {name: NAME-REGION-medusa-purge, namespace: shop}
        spec: {cronSchedule: 0 0 * * *, operationType: purge, backupSpec: {cassandraDatacenter: NAME-REGION}}
        """.replace("NAME", cluster).replace("REGION", region));
        for (int node = 1; node <= 3; node++) {
            plane.putYaml("""
        kind: Pod
        metadata:
          name: NAME-REGION-NODE
          namespace: shop
          labels: {cassandra.datastax.com/cluster: NAME, cassandra.datastax.com/datacenter: NAME-REGION}
        status: {podIP: 127.NETWORK.NODE, hostIP: 127.9.9.NODE}
        """.replace("NAME", cluster)
                    .replace("REGION", region)
                    .replace("NODE", String.valueOf(node))
                    .replace("NETWORK", (CLUSTERS.indexOf(cluster) + 1) + "." + (REGIONS.indexOf(region) + 1)));
        }
        addSecret("old-" + region, "stores", region);
    }

    /** Turns a cluster into one that plain cass-operator manages. */
    public void makePlain(String cluster) {
        plane("old").forceRemove(ResourceKind.K8SSANDRA_CLUSTER, NAMESPACE, cluster);
        plane("old").forceRemove(ResourceKind.SECRET, NAMESPACE, cluster + "-superuser");
        for (String region : REGIONS) {
            plane("old-" + region)
                    .changeResource(
                            ResourceKind.CASSANDRA_DATACENTER,
                            NAMESPACE,
                            cluster + "-" + region,
                            "{metadata: {labels: null}}");
            addSecret("old-" + region, cluster + "-superuser", "plain");
        }
    }
}

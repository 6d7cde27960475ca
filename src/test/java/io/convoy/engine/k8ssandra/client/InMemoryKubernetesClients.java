package io.convoy.engine.k8ssandra.client;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.common.base.TestProofs;
import io.convoy.engine.k8ssandra.model.Resource;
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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Holds the source and target Kubernetes clusters of {@code inventory/k8ssandra.yaml} in memory. */
public final class InMemoryKubernetesClients implements KubernetesClients {

    public final InMemoryKubernetesApi source = InMemoryKubernetesApi.loadFrom("old-side.yaml");
    public final InMemoryKubernetesApi target = InMemoryKubernetesApi.loadFrom("new-side.yaml");

    @Override
    public KubernetesApi getApi(KubernetesAccess access) {
        return access.context().equals(Optional.of("old")) ? source : target;
    }

    /**
     * Adds a K8ssandra cluster with the given options to the target. Its datacenter {@code dc_new} has one pod and one
     * rack for each address.
     */
    public void addTargetCluster(Map<String, Object> options, String... addresses) {
        Map<String, Object> cassandra = new HashMap<>(options);
        cassandra.put(
                "datacenters",
                List.of(Map.of(
                        "metadata", Map.of("name", "dc-new"), "datacenterName", "dc_new", "size", addresses.length)));
        Map<String, Object> pods = new HashMap<>();
        for (String address : addresses) {
            pods.put("pod-" + pods.size(), Map.of("ip", address, "rack", "r" + pods.size()));
        }
        putInTarget(ResourceKind.K8SSANDRA_CLUSTER, "orders", Map.of("spec", Map.of("cassandra", cassandra)));
        putInTarget(
                ResourceKind.CASSANDRA_DATACENTER,
                "dc-new",
                Map.of("spec", Map.of("clusterName", "orders"), "status", Map.of("nodeStatuses", pods)));
    }

    /** Creates or changes a resource in the target Kubernetes cluster. */
    public void putInTarget(ResourceKind kind, String name, Map<String, ?> fields) {
        target.apply(
                kind,
                new Resource(Map.of("kind", kind.kindName(), "metadata", Map.of("name", name, "namespace", "orders"))));
        target.changeResource(kind, "orders", name, fields);
    }

    public static StepContext stepContext() {
        return stepContext(orders());
    }

    public static StepContext stepContext(Cluster cluster) {
        return new StepContext(
                new RunId(new UUID(0, 1)),
                new StepId("010-a"),
                RunState.Direction.FORWARD,
                cluster,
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

    /** Returns the cluster {@code orders} of {@code inventory/k8ssandra.yaml}. */
    public static Cluster orders() {
        return orders("");
    }

    /** Returns the cluster {@code orders} with extra YAML keys in its target's Kubernetes settings. */
    public static Cluster orders(String extraKeys) {
        try {
            byte[] file = Files.readString(Path.of("inventory", "k8ssandra.yaml"))
                    .replace("context: new,", "context: new, " + extraKeys)
                    .getBytes(StandardCharsets.UTF_8);
            return new InventoryReader(ByteSize.parse("1MiB"))
                    .readFleet(file, ImportFormat.YAML, Fleet.DEFAULT_NAME)
                    .clusters()
                    .get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

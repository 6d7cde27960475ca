package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.engine.k8ssandra.model.ResourceKind.POD;
import static io.convoy.engine.k8ssandra.model.ResourceKind.VOLUME_CLAIM;

import io.convoy.engine.cassandra.simulation.HostedNode;
import io.convoy.engine.k8ssandra.model.MergePatch;
import io.convoy.engine.k8ssandra.model.Resource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** One member of a StatefulSet: its volume claim, and the pods that mount it one after another. Each pod has a new address. */
final class StatefulPod {
    final String name;
    final String claim;
    final String datacenter;
    final String rack;

    /** How long the next pod waits for a machine. */
    final Outage scheduling = new Outage();

    /** The jobs of the Management API, by id. Each result is the job's error. */
    final Map<String, CompletableFuture<Optional<String>>> jobs = new HashMap<>();

    /** The node that has last run on the volume. */
    Optional<HostedNode> node = Optional.empty();

    /** Empty while there is no pod. */
    Optional<String> address = Optional.empty();

    /** Whether the StatefulSet is large enough to include this member. */
    boolean isWanted = true;

    /** The configuration with which the pod was started. */
    Optional<Object> config = Optional.empty();

    /** Whether the node has started as its own seed without reaching the ring. */
    boolean hasOwnRing;

    /** A node that is removed while it is down does not know that. */
    private boolean wasStoppedAsMember;

    private final ApiServer api;

    StatefulPod(ApiServer api, String datacenter, String rack, int ordinal) {
        this.api = api;
        this.datacenter = datacenter;
        this.rack = rack;
        this.name = Manifests.CLUSTER + "-" + datacenter + "-" + rack + "-sts-" + ordinal;
        this.claim = "server-data-" + name;
    }

    boolean isReady() {
        return node.filter(found -> found.isUp() && found.isMember()).isPresent();
    }

    void create(String podAddress) {
        Map<String, Object> metadata = Manifests.buildMemberMetadata(Manifests.CLUSTER, datacenter, rack);
        address = Optional.of(podAddress);
        api.apply(VOLUME_CLAIM, claim, Map.of("metadata", metadata));
        api.setFinalizer(VOLUME_CLAIM, claim, true);
        api.apply(
                POD,
                name,
                Map.of(
                        "metadata",
                        metadata,
                        "spec",
                        MergePatch.apply(Manifests.buildPodSpec(claim), Map.of("nodeName", "worker-" + rack)),
                        "status",
                        Map.of("podIP", podAddress)));
    }

    void delete() {
        stopCassandra();
        address = Optional.empty();
        config = Optional.empty();
        api.delete(POD, name);
    }

    /** A restarted container runs only the Management API, until cass-operator tells it to start Cassandra. */
    void stopCassandra() {
        node.filter(found -> !found.isStopped()).ifPresent(found -> wasStoppedAsMember = found.isMember());
        hasOwnRing = false;
        node.ifPresent(HostedNode::stop);
        jobs.clear();
    }

    /** A node that has left the ring refuses to start, and a lost one waits until its owner replaces it. */
    boolean restartCassandra() {
        Optional<HostedNode> stopped =
                node.filter(found -> address.isPresent() && found.isMember() && found.canStart());
        stopped.ifPresent(found -> found.start(address.orElseThrow()));
        return stopped.isPresent();
    }

    /** Unlike a decommissioned node, a removed one starts, and is then a member again. */
    boolean canRejoin() {
        return wasStoppedAsMember
                && node.filter(found -> found.canStart() && !found.isLost() && !found.isMember())
                        .isPresent();
    }

    boolean hasClaim() {
        return api.find(VOLUME_CLAIM, claim)
                .filter(found -> !found.isBeingDeleted())
                .isPresent();
    }

    /** Completes the deletion of a claim that no pod mounts. */
    void releaseDeletedClaim() {
        if (address.isEmpty()
                && api.find(VOLUME_CLAIM, claim)
                        .filter(Resource::isBeingDeleted)
                        .isPresent()) {
            node.ifPresent(HostedNode::deleteVolume);
            api.setFinalizer(VOLUME_CLAIM, claim, false);
        }
    }

    /** Returns the job's id. The job waits for the pod's earlier ones. */
    String startRebuild(String source) {
        String id = UUID.randomUUID().toString();
        HostedNode target = node.orElseThrow();
        jobs.put(
                id,
                CompletableFuture.allOf(jobs.values().toArray(CompletableFuture<?>[]::new))
                        .thenCompose(ended -> target.rebuild(source)));
        return id;
    }
}

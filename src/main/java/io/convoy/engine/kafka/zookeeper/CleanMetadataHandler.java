package io.convoy.engine.kafka.zookeeper;

import io.convoy.common.base.DeletionProof;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.CleanMetadata;
import io.convoy.migration.plan.model.PlannedServer;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/**
 * Deletes the data of other clusters from the new ZooKeeper ensemble, which was split off from the old ensemble with a
 * copy of all its data. Every poll first verifies that writes no longer reach the old ensemble, where the deletion
 * would destroy the originals.
 *
 * <p>{@code step.servers()} are the new ensemble's servers and {@code step.others()} are the old ensemble's. A znode is
 * external if it does not belong to the Kafka cluster that is being migrated.
 */
@Singleton
class CleanMetadataHandler implements StatelessHandler<CleanMetadata> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

    @Override
    public Outcome advance(CleanMetadata step, StepContext context) {
        List<Endpoint> newServers =
                step.servers().stream().map(PlannedServer::parsedEndpoint).toList();
        List<Endpoint> oldServers = step.others().stream().map(Endpoint::parse).toList();
        ZooKeeperAccess access = ZooKeeperAccess.of(context.cluster());
        SeparationEvidence separation =
                new SeparationProbe(access, step.servers(), oldServers, context.run()).collectEvidence();
        List<String> problems = separation.findProblems();
        if (!problems.isEmpty()) {
            return new Outcome.Failed(
                    "Nothing was deleted, because Convoy could not prove that the two ensembles are separate: "
                            + String.join("; ", problems),
                    false);
        }
        try (ZnodeClient znodes = ZnodeClient.connect(access, newServers)) {
            return deleteExternalZnodes(znodes, step.chroot(), separation, context.proof());
        }
    }

    private static Outcome deleteExternalZnodes(
            ZnodeClient znodes, String chroot, SeparationEvidence separation, DeletionProof proof) {
        List<String> externalPaths = ExternalZnodes.findPaths(znodes, chroot);
        int znodeCount = externalPaths.stream().mapToInt(znodes::countZnodes).sum();
        List<String> remainingPaths = externalPaths.stream()
                .filter(path -> !znodes.deleteRecursively(path, proof))
                .toList();
        return remainingPaths.isEmpty()
                ? Outcome.done(
                        separation.describeProof(),
                        externalPaths.isEmpty()
                                ? "No data of other clusters was left to delete"
                                : znodeCount + " znodes of other clusters deleted, under " + externalPaths,
                        znodes.countZnodes(chroot) + " znodes of the cluster are under " + chroot)
                : Outcome.waiting(
                        "Waiting for sessions of other clusters to expire under " + remainingPaths, POLL_INTERVAL);
    }
}

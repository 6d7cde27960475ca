package io.convoy.engine.kafka.zookeeper;

import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Defines and checks the aftercare item that asks the operator to delete a migrated Kafka cluster's metadata from its
 * old ZooKeeper ensemble.
 */
@Singleton
final class OldMetadataCheck implements AftercareCheck {
    private static final Duration DUE_AFTER = Duration.ofDays(30);
    private static final Optional<Duration> INTERVAL = Optional.of(Duration.ofHours(6));

    /** The place of the old metadata. {@code chroot} is {@code /} if the cluster had none. */
    record OldMetadata(List<Endpoint> servers, String chroot) {
        /** Returns the znode that shows whether the metadata is still there. */
        String markerPath() {
            return chroot.equals("/") ? "/brokers" : chroot;
        }

        String describe() {
            return (chroot.equals("/") ? "Kafka's znodes, such as /brokers," : chroot) + " on "
                    + servers.stream().map(Endpoint::toString).collect(Collectors.joining(","));
        }
    }

    @Override
    public String name() {
        return "leftovers-zookeeper";
    }

    @Override
    public List<ItemDefinition> defineItems(MovedCluster cluster) {
        return findOldMetadata(cluster).stream()
                .map(old -> new ItemDefinition(
                        "zookeeper-path",
                        "Deletion of the old ZooKeeper path",
                        "Delete " + old.describe()
                                + " or, if no other cluster uses that ensemble, shut it down and confirm this item.",
                        DUE_AFTER,
                        ItemDefinition.Start.AUTOMATIC))
                .toList();
    }

    @Override
    public CheckResult poll(ItemContext context) {
        return findOldMetadata(context.cluster())
                .map(old -> check(old, ZooKeeperAccess.of(context.cluster().before())))
                .orElseGet(() -> new CheckResult.Open(
                        "The inventory no longer names the old ensemble: check it by hand",
                        List.of(),
                        Optional.empty()));
    }

    static CheckResult check(OldMetadata old, ZooKeeperAccess access) {
        try (ZnodeClient znodes = ZnodeClient.connect(access, old.servers())) {
            znodes.sync();
            return znodes.exists(old.markerPath())
                    ? new CheckResult.Open("The old ensemble still has " + old.markerPath(), List.of(), INTERVAL)
                    : new CheckResult.Done(
                            "The old ensemble has no " + old.markerPath(), List.of("Looked for " + old.describe()));
        } catch (UnreachableKafkaException e) {
            return new CheckResult.Open(
                    "Convoy cannot reach the old ensemble. If it is shut down, confirm this item",
                    List.of(String.valueOf(e.getMessage())),
                    INTERVAL);
        }
    }

    /**
     * Returns where the migration left metadata behind. That happens when the data moves to a second Kafka cluster, or
     * when new ZooKeeper servers split off from the old ensemble (a fork). It does not happen when the new servers take
     * over the whole ensemble (a promotion). A source that keeps running still needs its metadata.
     */
    private static Optional<OldMetadata> findOldMetadata(MovedCluster cluster) {
        if (cluster.keepsSource()) {
            return Optional.empty();
        }
        if (cluster.listSteps(TwoClusterStep.MakeTopics.class).findAny().isPresent()) {
            return cluster.before()
                    .match(cassandra -> Optional.<KafkaMetadata>empty(), KafkaCluster::metadata)
                    .filter(metadata -> metadata.mode() == KafkaMetadata.Mode.ZOOKEEPER
                            && !metadata.servers().isEmpty())
                    .map(metadata -> new OldMetadata(
                            metadata.servers(), metadata.chroot().orElse("/")));
        }
        return cluster.listSteps(KafkaStep.CleanMetadata.class)
                .findFirst()
                .map(step -> new OldMetadata(
                        step.others().stream().map(Endpoint::parse).toList(), step.chroot()));
    }
}

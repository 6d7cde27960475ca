package io.convoy.engine.kafka.throttle;

import io.convoy.common.base.Texts;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.ForgottenLeaseProbe;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.KafkaStep;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Detects a throttle that was set or extended after the backup. An owner's throttle looks the same, and is reported too, but
 * only once the new brokers have joined, or if a throttled replica ({@code partition:broker}) names one that is gone.
 */
@Singleton
final class ForgottenThrottleProbe implements ForgottenLeaseProbe {

    private final ThrottleLedger ledger;
    private final KafkaConnections connections;

    ForgottenThrottleProbe(ThrottleLedger ledger, KafkaConnections connections) {
        this.ledger = ledger;
        this.connections = connections;
    }

    @Override
    public List<String> describeForgottenLeases(Cluster cluster, Position position) {
        List<String> resources = position.allSteps(KafkaStep.MovePartitions.class)
                .limit(1)
                .flatMap(move -> listUnrecordedSettings(cluster, move, position))
                .map(ThrottleSetting::describeResource)
                .distinct()
                .toList();
        return resources.isEmpty()
                ? List.of()
                : List.of(
                        "Reset the replication throttles of " + Texts.abbreviateList(resources, 20)
                                + " to your own values, or delete the keys *.replication.throttled.* with kafka-configs. Running copies then go at full speed");
    }

    private Stream<ThrottleSetting> listUnrecordedSettings(
            Cluster cluster, KafkaStep.MovePartitions move, Position position) {
        Optional<Throttle> recorded = ledger.findThrottle(cluster.name());
        LiveCluster liveCluster = connections.getCluster(cluster);
        KafkaView view = liveCluster.readState();

        Set<ThrottleSetting> candidates = listAllSettings(view);
        recorded.ifPresent(
                throttle -> candidates.removeAll(throttle.originalRates().keySet()));
        ThrottleSettings actual =
                liveCluster.withAdmin(ThrottleConfigAdmin::new).readSettings(candidates, view);
        ThrottleSettings unrecorded =
                recorded.map(throttle -> throttle.subtractFrom(actual)).orElse(actual);
        boolean hasUsedNewBrokers =
                position.completedSteps(KafkaStep.JoinBrokers.class).findAny().isPresent()
                        || move.destination().stream()
                                .anyMatch(id -> view.findBroker(id).isPresent()
                                        || view.countReplicasOn(new BrokerId(id)) > 0
                                        || candidates.stream()
                                                .flatMap(setting -> unrecorded.entriesOf(setting).stream())
                                                .anyMatch(entry -> entry.endsWith(":" + id)));
        if (!hasUsedNewBrokers) {
            return Stream.empty();
        }
        List<ThrottleSetting> found = candidates.stream()
                .filter(setting -> !unrecorded.entriesOf(setting).isEmpty())
                .toList();
        // A broker that is down cannot be read, and is likely to have the same throttle as the others.
        Stream<ThrottleSetting> unread = Stream.concat(move.source().stream(), move.destination().stream())
                .filter(id -> view.findBroker(id).isEmpty() && view.countReplicasOn(new BrokerId(id)) > 0)
                .map(id -> ThrottleSetting.ofBroker(new BrokerId(id), ThrottleSetting.FOLLOWER_RATE));
        return found.isEmpty() ? Stream.empty() : Stream.concat(found.stream(), unread);
    }

    private static Set<ThrottleSetting> listAllSettings(KafkaView view) {
        Set<ThrottleSetting> settings = new TreeSet<>();
        for (PartitionState partition : view.partitions()) {
            settings.add(ThrottleSetting.ofTopic(partition.id().topic(), ThrottleSetting.LEADER_REPLICAS));
            settings.add(ThrottleSetting.ofTopic(partition.id().topic(), ThrottleSetting.FOLLOWER_REPLICAS));
        }
        for (KafkaView.LiveBroker broker : view.brokers()) {
            settings.add(ThrottleSetting.ofBroker(broker.id(), ThrottleSetting.LEADER_RATE));
            settings.add(ThrottleSetting.ofBroker(broker.id(), ThrottleSetting.FOLLOWER_RATE));
        }
        return settings;
    }
}

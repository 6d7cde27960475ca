package io.convoy.engine.kafka.sharedcluster;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.model.SourcePart;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.Fact.Weight;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Builds and reads the facts of a Kafka plan: named values, such as the cluster id and the brokers, that are recorded
 * during planning and compared later to detect an outdated plan. Topics are not among them, because they change
 * constantly and the migration lists them again at every poll.
 *
 * <p>A change to a {@code BINDING} fact makes the plan outdated, while a change to an {@code INFORMATIVE} fact does
 * not.
 */
public final class KafkaFacts {

    private static final String BROKER_PREFIX = "broker.";

    private KafkaFacts() {}

    public static List<Fact> of(SharedClusterMigration migration) {
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact("observed", migration.observed().isPresent() ? "yes" : "no", Weight.BINDING));
        for (PlannedNode node : migration.nodes().targetNodes()) {
            facts.add(new Fact(
                    "target." + node.name(), node.rack() + " " + node.address().orElse("anywhere"), Weight.BINDING));
        }
        migration
                .nodes()
                .targetControllers()
                .forEach(node -> facts.add(new Fact(
                        "target.controller." + node.name(), node.address().orElse("anywhere"), Weight.BINDING)));
        migration
                .nodes()
                .sourceControllers()
                .forEach(node -> facts.add(
                        new Fact("controller." + node.name(), node.address().orElse("unknown"), Weight.BINDING)));
        migration
                .throttle()
                .ifPresent(rate ->
                        facts.add(new Fact("target.throttle", new ByteSize(rate) + " a second", Weight.BINDING)));
        migration.canaryTopic().ifPresent(topic -> facts.add(new Fact("target.canaryTopic", topic, Weight.BINDING)));
        migration
                .cutoverWebhook()
                .ifPresent(webhook -> facts.add(
                        new Fact("target.cutover.webhook", webhook.url().value(), Weight.BINDING)));
        migration
                .sourceBrokers()
                .forEach(broker -> facts.add(new Fact(
                        BROKER_PREFIX + broker.id(),
                        broker.node() + " " + describeRack(broker.rack()),
                        Weight.BINDING)));
        migration.observed().ifPresent(view -> {
            facts.add(new Fact("cluster.id", view.clusterId(), Weight.BINDING));
            facts.add(new Fact("metadata", migration.quorum().isPresent() ? "kraft" : "zookeeper", Weight.BINDING));
        });
        migration.zookeeper().ifPresent(zooKeeper -> {
            facts.add(new Fact("zookeeper.connect", zooKeeper.connectString(), Weight.BINDING));
            facts.add(new Fact("zookeeper.version", zooKeeper.version(), Weight.BINDING));
            facts.add(new Fact(
                    "zookeeper.votes",
                    zooKeeper.promotion().isPossible() ? "handed over" : "not handed over",
                    Weight.BINDING));
            zooKeeper
                    .ensemble()
                    .config()
                    .toSettings()
                    .forEach((key, value) -> facts.add(new Fact("zookeeper." + key, value, Weight.BINDING)));
        });
        return facts;
    }

    /** Returns whether the plan was made from a running cluster, rather than from the inventory alone. */
    public static boolean wasClusterObserved(List<Fact> facts) {
        return facts.stream()
                .anyMatch(fact -> fact.name().equals("observed") && fact.value().equals("yes"));
    }

    public static Optional<String> findClusterId(List<Fact> facts) {
        return facts.stream()
                .filter(fact -> fact.name().equals("cluster.id"))
                .map(Fact::value)
                .findFirst();
    }

    /** Returns the rack of each broker that was observed at planning or by an amendment, by broker id. */
    public static Map<Integer, String> findSourceRacks(List<Fact> facts) {
        return facts.stream()
                .filter(fact -> fact.name().startsWith(BROKER_PREFIX))
                .collect(Collectors.toMap(
                        fact -> Integer.valueOf(fact.name().substring(BROKER_PREFIX.length())),
                        fact -> fact.value().split(" ", 2)[1]));
    }

    public static String nameBroker(int id) {
        return BROKER_PREFIX + id;
    }

    public static String describeRack(Optional<String> rack) {
        return rack.orElse("no rack");
    }

    /**
     * Returns the values that are recorded in the plan of a migration to a separate cluster, to detect later changes:
     * the target nodes, the MirrorMaker workers, and the source's cluster id and broker count.
     */
    public static List<Fact> of(TwoClusterMigration migration) {
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact("observed", migration.sourceState().isPresent() ? "yes" : "no", Weight.BINDING));
        for (PlannedNode node : migration.nodes().targetNodes()) {
            facts.add(new Fact(
                    "target." + node.name(), node.rack() + " " + node.address().orElse("anywhere"), Weight.BINDING));
        }
        migration
                .existingBrokers()
                .ifPresent(brokers -> facts.add(new Fact("target.cluster.id", brokers.clusterId(), Weight.BINDING)));
        migration.nodes().existingTarget().ifPresent(existing -> new TreeMap<>(Map.<String, Object>of(
                        "workers",
                        existing.workers().stream()
                                .map(worker ->
                                        worker.name() + " " + worker.address().orElse("anywhere"))
                                .toList(),
                        "principals",
                        existing.principals(),
                        "reservedPrefixes",
                        existing.reservedPrefixes(),
                        "replicationFactor",
                        existing.replicationFactor().map(String::valueOf).orElse("as in the source"),
                        "topicSettings",
                        existing.topicSettings()))
                .forEach((key, value) -> facts.add(new Fact("target." + key, value.toString(), Weight.BINDING))));
        migration.part().ifPresent(part -> {
            facts.add(new Fact(SourcePart.TOPICS_FACT, part.topics().describe(), Weight.BINDING));
            facts.add(new Fact("target.groups", part.groups().describe(), Weight.BINDING));
        });
        migration
                .mirrorWorkers()
                .ifPresent(workers -> facts.add(new Fact("target.mirrorWorkers", workers.toString(), Weight.BINDING)));
        migration.sourceState().ifPresent(sourceState -> {
            facts.add(new Fact("cluster.id", sourceState.view().clusterId(), Weight.BINDING));
            facts.add(new Fact(
                    "brokers", String.valueOf(sourceState.view().brokers().size()), Weight.INFORMATIVE));
        });
        return facts;
    }
}

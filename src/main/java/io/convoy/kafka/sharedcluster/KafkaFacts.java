package io.convoy.kafka.sharedcluster;

import io.convoy.base.ByteSize;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.plan.model.Fact;
import io.convoy.plan.model.Fact.Weight;
import io.convoy.plan.model.PlannedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds and reads the facts on which a Kafka plan depends. Topics are not among them, because they change constantly
 * and the migration lists them again at every poll.
 */
public final class KafkaFacts {

    private static final String BROKER = "broker.";

    private KafkaFacts() {}

    public static List<Fact> of(SharedClusterMigration move) {
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact("observed", move.observed().isPresent() ? "yes" : "no", Weight.BINDING));
        for (PlannedNode node : move.nodes().target()) {
            facts.add(new Fact(
                    "target." + node.name(), node.rack() + " " + node.address().orElse("anywhere"), Weight.BINDING));
        }
        move.nodes()
                .targetControllers()
                .forEach(node -> facts.add(new Fact(
                        "target.controller." + node.name(), node.address().orElse("anywhere"), Weight.BINDING)));
        move.nodes()
                .sourceControllers()
                .forEach(node -> facts.add(
                        new Fact("controller." + node.name(), node.address().orElse("unknown"), Weight.BINDING)));
        move.throttle()
                .ifPresent(rate ->
                        facts.add(new Fact("target.throttle", new ByteSize(rate) + " a second", Weight.BINDING)));
        move.canaryTopic().ifPresent(topic -> facts.add(new Fact("target.canaryTopic", topic, Weight.BINDING)));
        move.sources()
                .forEach(broker -> facts.add(
                        new Fact(BROKER + broker.id(), broker.node() + " " + rack(broker.rack()), Weight.BINDING)));
        move.observed().ifPresent(view -> {
            facts.add(new Fact("cluster.id", view.clusterId(), Weight.BINDING));
            facts.add(new Fact("metadata", move.quorum().isPresent() ? "kraft" : "zookeeper", Weight.BINDING));
        });
        move.zookeeper().ifPresent(servers -> {
            facts.add(new Fact("zookeeper.connect", servers.connect(), Weight.BINDING));
            facts.add(new Fact("zookeeper.version", servers.version(), Weight.BINDING));
            facts.add(new Fact(
                    "zookeeper.votes",
                    servers.promotion().isPossible() ? "handed over" : "not handed over",
                    Weight.BINDING));
            servers.seen()
                    .config()
                    .settings()
                    .forEach((key, value) -> facts.add(new Fact("zookeeper." + key, value, Weight.BINDING)));
        });
        return facts;
    }

    /** Returns whether the plan was made from a running cluster, rather than from the inventory alone. */
    public static boolean haveSeenTheCluster(List<Fact> facts) {
        return facts.stream()
                .anyMatch(fact -> fact.name().equals("observed") && fact.value().equals("yes"));
    }

    public static Optional<String> clusterId(List<Fact> facts) {
        return facts.stream()
                .filter(fact -> fact.name().equals("cluster.id"))
                .map(Fact::value)
                .findFirst();
    }

    /** Returns the rack of each old broker that was observed, by broker id. */
    public static Map<Integer, String> racks(List<Fact> facts) {
        return facts.stream()
                .filter(fact -> fact.name().startsWith(BROKER))
                .collect(Collectors.toMap(
                        fact -> Integer.valueOf(fact.name().substring(BROKER.length())),
                        fact -> fact.value().split(" ", 2)[1]));
    }

    public static String rack(Optional<String> rack) {
        return rack.orElse("no rack");
    }

    /**
     * Returns the facts of a two-cluster migration: the target nodes, the MirrorMaker workers, and the source's cluster
     * id and broker count.
     */
    public static List<Fact> of(TwoClusterMigration move) {
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact("observed", move.seen().isPresent() ? "yes" : "no", Weight.BINDING));
        for (PlannedNode node : move.nodes().target()) {
            facts.add(new Fact(
                    "target." + node.name(), node.rack() + " " + node.address().orElse("anywhere"), Weight.BINDING));
        }
        move.mirrorWorkers()
                .ifPresent(workers -> facts.add(new Fact("target.mirrorWorkers", workers.toString(), Weight.BINDING)));
        move.seen().ifPresent(seen -> {
            facts.add(new Fact("cluster.id", seen.view().clusterId(), Weight.BINDING));
            facts.add(new Fact("brokers", String.valueOf(seen.view().brokers().size()), Weight.INFORMATIVE));
        });
        return facts;
    }
}

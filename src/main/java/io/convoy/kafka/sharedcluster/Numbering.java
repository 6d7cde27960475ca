package io.convoy.kafka.sharedcluster;

import io.convoy.kafka.client.Quorum;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaView;
import io.convoy.plan.model.PlannedNode;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Assigns node ids to the new brokers and controllers of a shared cluster. A node that has already joined keeps its id.
 */
record Numbering(SharedClusterMigration move) {

    private static final String GENERATED = "broker.id.generation.enable";
    private static final String RESERVED = "reserved.broker.max.id";

    /** Kafka's default for {@code reserved.broker.max.id}. The ids that Kafka generates itself lie above it. */
    private static final String USUALLY_RESERVED = "1000";

    /** Returns the new brokers with their ids, in the inventory's order. */
    List<PlannedNode> brokers() {
        return all().subList(0, move.nodes().target().size());
    }

    /** Returns the new dedicated controllers with their ids. */
    List<PlannedNode> controllers() {
        List<PlannedNode> all = all();
        return all.subList(move.nodes().target().size(), all.size());
    }

    private List<PlannedNode> all() {
        List<PlannedNode> nodes = Stream.concat(
                        move.nodes().target().stream(), move.nodes().targetControllers().stream())
                .toList();
        int fresh = (int) nodes.stream().filter(node -> known(node).isEmpty()).count();
        Iterator<Integer> free = new FreeNumbers(taken(), highest()).next(fresh).iterator();
        return nodes.stream()
                .map(node -> node.withNumber(known(node).orElseGet(free::next)))
                .toList();
    }

    private Optional<Integer> known(PlannedNode node) {
        Map<Integer, String> voters = move.quorum().map(Quorum::hosts).orElse(Map.of());
        return move.at(node).map(live -> live.id().value()).or(() -> voters.entrySet().stream()
                .filter(voter -> node.address().equals(Optional.of(voter.getValue())))
                .map(Map.Entry::getKey)
                .findFirst());
    }

    /**
     * Returns the ids in use, including those of brokers that are down and of removed nodes that the quorum still
     * knows.
     */
    private Set<Integer> taken() {
        Set<Integer> taken = new HashSet<>(move.registered());
        move.observed()
                .map(KafkaView::brokers)
                .orElse(List.of())
                .forEach(broker -> taken.add(broker.id().value()));
        move.observed().map(KafkaView::partitions).orElse(List.of()).stream()
                .flatMap(partition -> partition.replicas().assigned().stream())
                .map(BrokerId::value)
                .forEach(taken::add);
        move.quorum().ifPresent(quorum -> Stream.concat(quorum.voters().stream(), quorum.observers().stream())
                .forEach(learner -> taken.add(learner.id())));
        return taken;
    }

    private int highest() {
        Map<String, String> settings = move.inherited().settings();
        boolean isFree = move.quorum().isPresent() || "false".equals(settings.get(GENERATED));
        return isFree
                ? Integer.MAX_VALUE
                : Integer.parseInt(
                        settings.getOrDefault(RESERVED, USUALLY_RESERVED).strip());
    }
}

package io.convoy.engine.kafka.sharedcluster;

import io.convoy.engine.kafka.connection.Quorum;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Assigns node ids to the new brokers and controllers that join an existing cluster. A node that has already joined,
 * or that an abandoned run has ordered, keeps its id.
 */
record NodeIdAssignment(SharedClusterMigration migration) {

    private static final String ID_GENERATION_KEY = "broker.id.generation.enable";
    private static final String RESERVED_MAX_ID_KEY = "reserved.broker.max.id";

    /** Kafka's default for {@code reserved.broker.max.id}. The ids that Kafka generates itself lie above it. */
    private static final String DEFAULT_RESERVED_MAX_ID = "1000";

    /** Returns the new brokers with their ids, in the inventory's order. */
    List<PlannedNode> brokers() {
        return numberAllNodes().subList(0, migration.nodes().targetNodes().size());
    }

    /** Returns the new dedicated controllers with their ids. */
    List<PlannedNode> controllers() {
        List<PlannedNode> numberedNodes = numberAllNodes();
        return numberedNodes.subList(migration.nodes().targetNodes().size(), numberedNodes.size());
    }

    private List<PlannedNode> numberAllNodes() {
        List<PlannedNode> nodes = Stream.concat(
                        migration.nodes().targetNodes().stream(), migration.nodes().targetControllers().stream())
                .toList();
        int newIdCount = (int)
                nodes.stream().filter(node -> findExistingId(node).isEmpty()).count();
        Iterator<Integer> freeIds = new NodeIdAllocator(collectUsedIds(), maxBrokerId())
                .allocateIds(newIdCount)
                .iterator();
        return nodes.stream()
                .map(node -> node.withNumber(findExistingId(node).orElseGet(freeIds::next)))
                .toList();
    }

    private Optional<Integer> findExistingId(PlannedNode node) {
        Map<Integer, String> voters = migration.quorum().map(Quorum::hosts).orElse(Map.of());
        return migration
                .findBrokerOn(node)
                .map(broker -> broker.id().value())
                .or(() -> voters.entrySet().stream()
                        .filter(voter -> node.address().equals(Optional.of(voter.getValue())))
                        .map(Map.Entry::getKey)
                        .findFirst())
                .or(() -> migration.findEarlierId(node));
    }

    /**
     * Returns the ids in use, including those of brokers that are down and of removed nodes that the quorum still
     * knows.
     */
    private Set<Integer> collectUsedIds() {
        Set<Integer> usedIds = new HashSet<>(migration.registeredIds());
        usedIds.addAll(migration.earlierIds().values());
        migration
                .observed()
                .map(KafkaView::brokers)
                .orElse(List.of())
                .forEach(broker -> usedIds.add(broker.id().value()));
        migration.observed().map(KafkaView::partitions).orElse(List.of()).stream()
                .flatMap(partition -> partition.replicas().assigned().stream())
                .map(BrokerId::value)
                .forEach(usedIds::add);
        migration.quorum().ifPresent(quorum -> Stream.concat(quorum.voters().stream(), quorum.observers().stream())
                .forEach(replica -> usedIds.add(replica.id())));
        return usedIds;
    }

    private int maxBrokerId() {
        Map<String, String> settings = migration.sourceConfiguration().settings();
        boolean isUnlimited = migration.quorum().isPresent() || "false".equals(settings.get(ID_GENERATION_KEY));
        return isUnlimited
                ? Integer.MAX_VALUE
                : Integer.parseInt(settings.getOrDefault(RESERVED_MAX_ID_KEY, DEFAULT_RESERVED_MAX_ID)
                        .strip());
    }
}

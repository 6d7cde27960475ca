package io.convoy.kafka.sharedcluster;

import io.convoy.kafka.client.Quorum;
import io.convoy.kafka.config.Voters;
import io.convoy.plan.model.PlannedNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The voters of a KRaft quorum before and after a migration. They are either brokers or dedicated controllers. */
record VoterChange(SharedClusterMigration move, Quorum quorum) {

    static final String JOINS_BY_ITSELF = "controller.quorum.auto.join.enable";

    /** Returns the new controllers that are not brokers, with their ids. */
    List<PlannedNode> apart() {
        return new Numbering(move).controllers();
    }

    /**
     * Returns the new nodes that get a vote: the dedicated controllers if the inventory names any, and otherwise
     * brokers.
     */
    List<PlannedNode> newVoters() {
        return Voters.choose(apart().isEmpty() ? move.numbered() : apart(), Voters.MOST);
    }

    List<Integer> coming() {
        return newVoters().stream().flatMap(node -> node.number().stream()).toList();
    }

    /** Returns the ids of all current voters that are not among the new voters. */
    List<Integer> leaving() {
        List<Integer> coming = coming();
        return quorum.voterIds().stream().filter(id -> !coming.contains(id)).toList();
    }

    List<Integer> both() {
        return Stream.concat(leaving().stream(), coming().stream()).toList();
    }

    /** Returns the old controllers that are not brokers, with their ids in the quorum. */
    List<PlannedNode> leavingApart() {
        return move.nodes().sourceControllers().stream()
                .map(node -> number(node).map(node::withNumber).orElse(node))
                .toList();
    }

    private Optional<Integer> number(PlannedNode node) {
        return quorum.hosts().entrySet().stream()
                .filter(voter -> node.address().equals(Optional.of(voter.getValue())))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns whether an old node that was removed from the quorum would rejoin it while it runs. */
    boolean returnsByItself() {
        return "true".equals(move.inherited().settings().get(JOINS_BY_ITSELF));
    }

    /** Describes the voters that the inventory does not name, each with its host. */
    List<String> strangers() {
        Set<String> named = Stream.of(
                        move.nodes().sources(),
                        move.nodes().sourceControllers(),
                        move.nodes().target(),
                        move.nodes().targetControllers())
                .flatMap(List::stream)
                .flatMap(node -> node.address().stream())
                .collect(Collectors.toSet());
        Set<Integer> known = new HashSet<>(move.sourceIds());
        known.addAll(coming());
        return quorum.voterIds().stream()
                .filter(id ->
                        !known.contains(id) && !named.contains(quorum.hosts().getOrDefault(id, "")))
                .map(id -> id
                        + Optional.ofNullable(quorum.hosts().get(id))
                                .map(host -> " at " + host)
                                .orElse(""))
                .toList();
    }
}

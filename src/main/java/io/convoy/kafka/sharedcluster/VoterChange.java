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

/** Who votes in the quorum before a move and after it: brokers, or controllers of their own. Pure. */
record VoterChange(SharedClusterMigration move, Quorum quorum) {

    static final String JOINS_BY_ITSELF = "controller.quorum.auto.join.enable";

    /** New controllers that are no brokers. */
    List<PlannedNode> apart() {
        return new Numbering(move).controllers();
    }

    /** The new nodes that get a vote: dedicated controllers where the inventory names any, otherwise brokers. */
    List<PlannedNode> newVoters() {
        return Voters.choose(apart().isEmpty() ? move.numbered() : apart(), Voters.MOST);
    }

    List<Integer> coming() {
        return newVoters().stream().flatMap(node -> node.number().stream()).toList();
    }

    /** All that vote and do not come, whoever they are. */
    List<Integer> leaving() {
        List<Integer> coming = coming();
        return quorum.voterIds().stream().filter(id -> !coming.contains(id)).toList();
    }

    List<Integer> both() {
        return Stream.concat(leaving().stream(), coming().stream()).toList();
    }

    /** Old controllers that are no brokers, with the numbers by which the quorum knows them. */
    List<PlannedNode> leavingApart() {
        return move.nodes().sourceControllers().stream()
                .map(node -> number(node).map(node::numbered).orElse(node))
                .toList();
    }

    private Optional<Integer> number(PlannedNode node) {
        return quorum.hosts().entrySet().stream()
                .filter(voter -> node.address().equals(Optional.of(voter.getValue())))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Whether an old broker that has lost its vote would take it back as long as it runs. */
    boolean returnsByItself() {
        return "true".equals(move.inherited().settings().get(JOINS_BY_ITSELF));
    }

    /** Voters that the inventory does not name, with where they are. */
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

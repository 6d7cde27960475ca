package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Digest;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Selects the parts of a keyspace that are compared. A part is the set of token ranges that one repair command covers.
 *
 * @param percent the percentage of the parts to sample at random; empty to compare all parts
 * @param nodes restricts the comparison to parts with a replica on one of these nodes; empty for no restriction.
 *     They are stored as host ids, or as addresses by older releases.
 */
record PartSelection(Optional<Integer> percent, Optional<Set<String>> nodes) {

    static final PartSelection ALL = new PartSelection(Optional.empty(), Optional.empty());

    private static final double SIGNIFICANCE_LEVEL = 0.05;

    static PartSelection of(VerifyDatacenter step, Optional<ComparisonScope> scope, String keyspace) {
        return new PartSelection(
                step.percent()
                        .flatMap(percentByKeyspace -> Optional.ofNullable(percentByKeyspace.get(keyspace)))
                        .filter(percent -> percent < 100
                                && !scope.flatMap(ComparisonScope::unsampled).orElse(false)),
                scope.flatMap(knownScope -> knownScope.findNodesToCompare(keyspace)));
    }

    /**
     * Combines the digest of a keyspace's replica placement with this selection's sample size and nodes. The
     * comparison's progress is stored together with the combined digest, so that the progress is discarded when the
     * selection changes.
     */
    String qualifyFingerprint(String fingerprint) {
        return equals(ALL)
                ? fingerprint
                : Digest.of(fingerprint + percent + nodes.map(TreeSet::new)).brief();
    }

    /**
     * Returns the repair commands that involve the selected nodes, or a random sample of them, in their original order.
     *
     * @param fingerprint the seed of the sample; the same value always gives the same selection
     */
    List<RepairCommand> selectCommands(List<RepairCommand> allCommands, String fingerprint) {
        List<RepairCommand> parts = allCommands.stream()
                .filter(part -> nodes.isEmpty() || !Collections.disjoint(part.nodes(), nodes.get()))
                .toList();
        return percent.map(samplePercent -> drawSample(parts, samplePercent, fingerprint))
                .orElse(parts);
    }

    private static List<RepairCommand> drawSample(List<RepairCommand> parts, int percent, String fingerprint) {
        List<Integer> indexes = new ArrayList<>();
        for (int index = 0; index < parts.size(); index++) {
            indexes.add(index);
        }
        Collections.shuffle(indexes, new Random(fingerprint.hashCode()));
        return indexes.subList(0, (parts.size() * percent + 99) / 100).stream()
                .sorted()
                .map(parts::get)
                .toList();
    }

    /**
     * Returns a sentence that states, with 95 % confidence, how much of the keyspace may still differ although a random
     * sample was equal. The result is empty if no sample was compared.
     *
     * @param comparedParts the size of the sample, in repair commands
     */
    Optional<String> describeCertainty(int comparedParts) {
        return percent.filter(samplePercent -> comparedParts > 0)
                .map(samplePercent -> String.format(
                        Locale.ROOT,
                        "Only %d %% of its parts, chosen at random, were compared (%d): with a certainty of 95 %%,"
                                + " fewer than %.1f %% of all parts differ",
                        samplePercent,
                        comparedParts,
                        100 * (1 - Math.pow(SIGNIFICANCE_LEVEL, 1.0 / comparedParts))));
    }

    PartSelection withAddressesOf(List<Peer> peers) {
        return new PartSelection(percent, nodes.map(selected -> peers.stream()
                .filter(peer -> selected.contains(peer.hostId()) || selected.contains(peer.address()))
                .map(Peer::address)
                .collect(Collectors.toSet())));
    }
}

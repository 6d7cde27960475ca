package io.convoy.cassandra.settings;

import io.convoy.base.Digest;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Computes balanced Murmur3 tokens for the nodes of a new datacenter, so that the order in which they start does not
 * matter.
 *
 * <p>The ring is divided into as many equal segments as a node has tokens. Each node has one token in each segment, at
 * the same offset, and the racks alternate. If the racks are of equal size, every node owns the same share for any
 * replication factor.
 */
public final class TokenLayout {

    private static final BigInteger RING = BigInteger.ONE.shiftLeft(Long.SIZE);

    /**
     * The factor by which a node's ownership may exceed its fair share before Convoy reports it. Rings with 256 random
     * tokens per node stay below this factor.
     */
    public static final double TOLERANCE = 1.25;

    private final Map<String, BigInteger> slots;
    private final BigInteger slotsInRound;
    private final double largestShare;

    private TokenLayout(
            Map<String, BigInteger> slots, BigInteger slotsInRound, Map<String, String> racks, int replicas) {
        this.slots = slots;
        this.slotsInRound = slotsInRound;
        NavigableMap<Long, String> round = new TreeMap<>();
        slots.forEach((node, slot) ->
                round.put(RING.multiply(slot).divide(slotsInRound).longValue(), node));
        this.largestShare =
                Collections.max(TokenOwnership.shares(round, racks, replicas).values());
    }

    /**
     * Creates the layout for these nodes and a replication factor.
     *
     * @param rackByNode the rack of each node, by node name; must not be empty
     */
    public static TokenLayout of(Map<String, String> racks, int replicas) {
        Map<String, List<String>> byRack = new TreeMap<>();
        new TreeMap<>(racks).forEach((node, rack) -> byRack.computeIfAbsent(rack, unused -> new ArrayList<>())
                .add(node));
        BigInteger turns = byRack.values().stream()
                .map(nodes -> BigInteger.valueOf(nodes.size()))
                .reduce(BigInteger.ONE, (one, other) -> one.multiply(other).divide(one.gcd(other)));
        BigInteger slotsInRound = turns.multiply(BigInteger.valueOf(byRack.size()));

        // Spacing the nodes evenly within each rack is best if every rack holds a full copy. Otherwise spacing all
        // nodes evenly is often better, so both are tried.
        Map<String, BigInteger> evenInRack = new TreeMap<>();
        BigInteger first = BigInteger.ZERO;
        for (List<String> nodes : byRack.values()) {
            BigInteger distance = slotsInRound.divide(BigInteger.valueOf(nodes.size()));
            for (int i = 0; i < nodes.size(); i++) {
                evenInRack.put(nodes.get(i), first.add(distance.multiply(BigInteger.valueOf(i))));
            }
            first = first.add(BigInteger.ONE);
        }
        Map<String, BigInteger> evenInRing = new TreeMap<>();
        evenInRack.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEachOrdered(node -> evenInRing.put(node.getKey(), BigInteger.valueOf(evenInRing.size())));
        TokenLayout perRack = new TokenLayout(evenInRack, slotsInRound, racks, replicas);
        TokenLayout perRing = new TokenLayout(evenInRing, BigInteger.valueOf(racks.size()), racks, replicas);
        return perRack.largestShare < perRing.largestShare - 1e-9 ? perRack : perRing;
    }

    /** Returns the share of a keyspace that the fullest node stores, from 0 to 1. */
    public double largestShare() {
        return largestShare;
    }

    /**
     * Returns the tokens of each node in ascending order.
     *
     * @param rotationSeed determines the rotation of the whole layout, so that datacenters of the same shape get
     *     different tokens
     * @param usedTokens the tokens that the ring already has, none of which is assigned
     */
    public Map<String, List<Long>> tokens(int perNode, String name, Set<Long> taken) {
        for (long rotation = Long.parseLong(Digest.of(name).brief(), 16) + 1; ; rotation++) {
            Map<String, List<Long>> tokens = rotated(perNode, rotation);
            // Murmur3Partitioner reserves the lowest token.
            if (tokens.values().stream()
                    .flatMap(List::stream)
                    .noneMatch(token -> token == Long.MIN_VALUE || taken.contains(token))) {
                return tokens;
            }
        }
    }

    private Map<String, List<Long>> rotated(int perNode, long rotation) {
        BigInteger all = slotsInRound.multiply(BigInteger.valueOf(perNode));
        Map<String, List<Long>> tokens = new TreeMap<>();
        slots.forEach((node, slot) -> tokens.put(
                node,
                IntStream.range(0, perNode)
                        .mapToObj(round ->
                                slotsInRound.multiply(BigInteger.valueOf(round)).add(slot))
                        .map(place -> RING.multiply(place).divide(all).longValue() + rotation)
                        .sorted()
                        .toList()));
        return tokens;
    }
}

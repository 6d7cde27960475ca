package io.convoy.engine.cassandra.settings;

import io.convoy.common.base.Digest;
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

    private static final BigInteger RING_SIZE = BigInteger.ONE.shiftLeft(Long.SIZE);

    /**
     * The factor by which a node's ownership may exceed its fair share before Convoy reports it. Rings with 256 random
     * tokens per node stay below this factor.
     */
    public static final double TOLERANCE = 1.25;

    /**
     * Each node's offset within a segment, counted in slots. A segment is divided into {@code slotsPerSegment} equal
     * slots.
     */
    private final Map<String, BigInteger> slotByNode;

    private final BigInteger slotsPerSegment;
    private final Map<String, String> rackByNode;
    private final double largestShare;

    private TokenLayout(
            Map<String, BigInteger> slotByNode,
            BigInteger slotsPerSegment,
            Map<String, String> rackByNode,
            int replicas) {
        this.slotByNode = slotByNode;
        this.slotsPerSegment = slotsPerSegment;
        this.rackByNode = rackByNode;
        this.largestShare = computeLargestShare(replicas);
    }

    /** Like {@link #largestShare()}, for a keyspace with another replication factor than the layout was made for. */
    public double computeLargestShare(int replicas) {
        NavigableMap<Long, String> nodeByToken = new TreeMap<>();
        slotByNode.forEach((node, slot) ->
                nodeByToken.put(RING_SIZE.multiply(slot).divide(slotsPerSegment).longValue(), node));
        return Collections.max(
                TokenOwnership.computeShares(nodeByToken, rackByNode, replicas).values());
    }

    /**
     * Creates the layout for these nodes and a replication factor.
     *
     * @param rackByNode the rack of each node, by node name; must not be empty
     */
    public static TokenLayout of(Map<String, String> rackByNode, int replicas) {
        Map<String, List<String>> nodesByRack = new TreeMap<>();
        new TreeMap<>(rackByNode).forEach((node, rack) -> nodesByRack
                .computeIfAbsent(rack, unused -> new ArrayList<>())
                .add(node));
        BigInteger slotsPerRack = nodesByRack.values().stream()
                .map(nodes -> BigInteger.valueOf(nodes.size()))
                .reduce(BigInteger.ONE, (a, b) -> a.multiply(b).divide(a.gcd(b)));
        BigInteger slotsPerSegment = slotsPerRack.multiply(BigInteger.valueOf(nodesByRack.size()));

        // Two layouts are computed, and the one whose fullest node stores less is used. Spacing each rack's nodes
        // evenly around the ring is best if every rack holds a full copy of the data. Otherwise spacing all nodes
        // evenly is often better.
        Map<String, BigInteger> slotsEvenPerRack = new TreeMap<>();
        BigInteger rackOffset = BigInteger.ZERO;
        for (List<String> nodes : nodesByRack.values()) {
            BigInteger distance = slotsPerSegment.divide(BigInteger.valueOf(nodes.size()));
            for (int i = 0; i < nodes.size(); i++) {
                slotsEvenPerRack.put(nodes.get(i), rackOffset.add(distance.multiply(BigInteger.valueOf(i))));
            }
            rackOffset = rackOffset.add(BigInteger.ONE);
        }
        Map<String, BigInteger> slotsEvenOverall = new TreeMap<>();
        slotsEvenPerRack.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEachOrdered(
                        node -> slotsEvenOverall.put(node.getKey(), BigInteger.valueOf(slotsEvenOverall.size())));
        TokenLayout perRack = new TokenLayout(slotsEvenPerRack, slotsPerSegment, rackByNode, replicas);
        TokenLayout perRing =
                new TokenLayout(slotsEvenOverall, BigInteger.valueOf(rackByNode.size()), rackByNode, replicas);
        return perRack.largestShare < perRing.largestShare - 1e-9 ? perRack : perRing;
    }

    /** Returns the share of a keyspace that the fullest node stores, from 0 to 1. */
    public double largestShare() {
        return largestShare;
    }

    /**
     * Returns the tokens of each node in ascending order.
     *
     * @param rotationSeed a text whose hash is added to every token, so that datacenters with the same racks and node
     *     counts get different tokens
     * @param usedTokens the tokens that the ring already has, none of which is assigned
     */
    public Map<String, List<Long>> assignTokens(int tokensPerNode, String rotationSeed, Set<Long> usedTokens) {
        for (long rotation = Long.parseLong(Digest.of(rotationSeed).brief(), 16) + 1; ; rotation++) {
            Map<String, List<Long>> tokens = computeRotatedTokens(tokensPerNode, rotation);
            // Murmur3Partitioner reserves the lowest token.
            if (tokens.values().stream()
                    .flatMap(List::stream)
                    .noneMatch(token -> token == Long.MIN_VALUE || usedTokens.contains(token))) {
                return tokens;
            }
        }
    }

    private Map<String, List<Long>> computeRotatedTokens(int tokensPerNode, long rotation) {
        BigInteger totalSlots = slotsPerSegment.multiply(BigInteger.valueOf(tokensPerNode));
        Map<String, List<Long>> tokens = new TreeMap<>();
        slotByNode.forEach((node, slot) -> tokens.put(
                node,
                IntStream.range(0, tokensPerNode)
                        .mapToObj(segment -> slotsPerSegment
                                .multiply(BigInteger.valueOf(segment))
                                .add(slot))
                        .map(slotIndex ->
                                RING_SIZE.multiply(slotIndex).divide(totalSlots).longValue() + rotation)
                        .sorted()
                        .toList()));
        return tokens;
    }
}

package io.convoy.cassandra.streams;

import io.convoy.cassandra.model.OwnedRange;
import io.convoy.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Simulates two datacenters with random tokens, and places replicas in them as NetworkTopologyStrategy does. */
public final class SimulatedRing {

    /**
     * The cached source selections, keyed by replication factors. Selecting again for each of hundreds of rings would
     * take minutes.
     */
    private static final Map<List<Integer>, SourceSelectionCache> CHOICES = new ConcurrentHashMap<>();

    private final TreeMap<Long, String> owners = new TreeMap<>();
    private final Map<String, String> racks = new HashMap<>();
    private final Set<String> sources = new HashSet<>();
    private final Set<String> targets = new HashSet<>();

    /** The size of one datacenter. Both datacenters use the same rack names. */
    public record Layout(int nodes, int tokens, int racks) {}

    public SimulatedRing(Layout source, Layout target, Random random) {
        add("10.0.0.", source, sources, random);
        add("10.0.1.", target, targets, random);
    }

    private void add(String net, Layout layout, Set<String> nodes, Random random) {
        for (int i = 0; i < layout.nodes(); i++) {
            String node = net + i;
            nodes.add(node);
            racks.put(node, "r" + i % layout.racks());
            for (int token = 0; token < layout.tokens(); token++) {
                owners.put(random.nextLong(), node);
            }
        }
    }

    public RebuildNodes sides() {
        return new RebuildNodes(sources, targets, racks);
    }

    public Map<String, String> hostIds() {
        Map<String, String> hostIds = new TreeMap<>();
        targets.forEach(target -> hostIds.put(target, new java.util.UUID(target.hashCode(), 7).toString()));
        return hostIds;
    }

    public DefaultSourceAssignment reads(int sourceFactor, int targetFactor) {
        SourceSelectionCache choices =
                CHOICES.computeIfAbsent(List.of(sourceFactor, targetFactor), ignored -> new SourceSelectionCache());
        return new DefaultSourceAssignment(replicas(sourceFactor, targetFactor), sides(), choices);
    }

    ReplicaRing replicas(int sourceFactor, int targetFactor) {
        List<Long> tokens = new ArrayList<>(owners.keySet());
        List<String> nodes = new ArrayList<>(owners.values());
        List<OwnedRange> ranges = new ArrayList<>();
        int sourceRacks = racksOf(sources);
        int targetRacks = racksOf(targets);
        for (int i = 0; i < tokens.size(); i++) {
            Placement ofSource = new Placement(sources, sourceFactor, sourceRacks);
            Placement ofTarget = new Placement(targets, targetFactor, targetRacks);
            List<String> replicas = new ArrayList<>();
            for (int walked = 0; walked < nodes.size() && !(ofSource.isFull() && ofTarget.isFull()); walked++) {
                String node = nodes.get((i + walked) % nodes.size());
                if (ofSource.takes(node) || ofTarget.takes(node)) {
                    replicas.add(node);
                }
            }
            Long left = tokens.get((i + tokens.size() - 1) % tokens.size());
            ranges.add(
                    new OwnedRange(new TokenRange(left.toString(), tokens.get(i).toString()), replicas));
        }
        return new ReplicaRing(sourceFactor, targetFactor, ranges);
    }

    private int racksOf(Set<String> members) {
        return (int) members.stream().map(racks::get).distinct().count();
    }

    /** Picks one datacenter's replicas for one token range, spread over as many racks as possible. */
    private final class Placement {
        private final Set<String> members;
        private final Set<String> taken = new HashSet<>();
        private final Set<String> ofRacks = new HashSet<>();
        private final int wanted;
        private int repeats;

        Placement(Set<String> members, int factor, int rackCount) {
            this.members = members;
            this.wanted = Math.min(factor, members.size());
            this.repeats = Math.max(0, wanted - rackCount);
        }

        boolean isFull() {
            return taken.size() == wanted;
        }

        boolean takes(String node) {
            if (isFull() || !members.contains(node) || taken.contains(node)) {
                return false;
            }
            boolean another = ofRacks.add(String.valueOf(racks.get(node)));
            if (!another && repeats-- <= 0) {
                return false;
            }
            return taken.add(node);
        }
    }
}

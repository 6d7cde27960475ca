package io.convoy.migration.plan.model;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A summary of a cluster before and after its migration, for reviewers. No step depends on it. Values that change while
 * a cluster is in use are rounded, so that planning again produces the same plan.
 *
 * @param before the datacenters at the time of planning
 * @param after the datacenters after the migration
 * @param data the keyspaces or topics, largest first
 */
public record Overview(List<Site> before, List<Site> after, List<Share> data) {

    /**
     * Keyspaces or topics that each hold at most 1/100 of the data are combined into one entry. Small ones are created
     * and deleted all the time, so a plan that listed them would differ each time it is generated.
     */
    private static final int MIN_SHARE_DIVISOR = 100;

    private static final String OTHERS = "all others";

    public Overview {
        before = List.copyOf(before);
        after = List.copyOf(after);
        data = List.copyOf(data);
    }

    /**
     * The summary of one datacenter.
     *
     * @param place the provider and region
     * @param machines the node counts and sizes, for example {@code 3 × r6g.xlarge}
     * @param free the minimum free disk space per node, if known
     */
    public record Site(String name, String place, String machines, Optional<String> free) {

        private static Site of(Datacenter datacenter, Optional<ByteSize> free, Optional<ByteSize> disk) {
            return new Site(
                    datacenter.name(),
                    datacenter.provider() + " " + datacenter.region(),
                    describeMachines(datacenter)
                            + disk.map(size -> ", each with an attached disk of " + size.toDiskString())
                                    .orElse(""),
                    free.map(ByteSize::roundDownToPowerOfTwo).map(ByteSize::toString));
        }

        private static String describeMachines(Datacenter datacenter) {
            Map<String, Long> countsBySize = datacenter
                    .nodeSizes()
                    .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
            long nodesWithoutSize = datacenter.nodeCount()
                    - countsBySize.values().stream().mapToLong(Long::longValue).sum();
            return Stream.concat(
                            countsBySize.entrySet().stream().map(type -> type.getValue() + " × " + type.getKey()),
                            nodesWithoutSize == 0
                                    ? Stream.empty()
                                    : Stream.of(nodesWithoutSize + (nodesWithoutSize == 1 ? " node" : " nodes")))
                    .collect(Collectors.joining(", "));
        }
    }

    /**
     * The size of one keyspace or topic.
     *
     * @param size an upper bound, including all replicas
     */
    public record Share(String name, String size) {}

    /**
     * Creates the overview of the migration that the inventory describes.
     *
     * @param free the smallest free disk space of any node, by datacenter
     * @param data the size including replicas, by keyspace or topic
     */
    public static Overview of(Cluster cluster, Map<String, ByteSize> free, Map<String, ByteSize> data) {
        List<TargetDatacenter> targets =
                cluster.target().map(target -> target.datacenters()).orElse(List.of());
        Set<String> replaced =
                targets.stream().flatMap(target -> target.replaces().stream()).collect(Collectors.toSet());
        List<Site> before = cluster.datacenters().stream()
                .map(datacenter ->
                        Site.of(datacenter, Optional.ofNullable(free.get(datacenter.name())), Optional.empty()))
                .toList();
        Stream<Site> remainingSites = before.stream().filter(site -> !replaced.contains(site.name()));
        Stream<Site> newSites =
                targets.stream().map(target -> Site.of(target.datacenter(), Optional.empty(), target.diskSize()));
        return new Overview(before, Stream.concat(remainingSites, newSites).toList(), computeShares(data));
    }

    Overview withKeptSources() {
        return new Overview(
                before,
                Stream.concat(before.stream(), after.stream()).distinct().toList(),
                data);
    }

    private static List<Share> computeShares(Map<String, ByteSize> data) {
        long totalBytes = data.values().stream().mapToLong(ByteSize::bytes).sum();
        Map<String, ByteSize> parts = new TreeMap<>();
        data.forEach((name, size) ->
                parts.merge(size.bytes() > totalBytes / MIN_SHARE_DIVISOR ? name : OTHERS, size, ByteSize::plus));
        parts.replaceAll((name, size) -> size.roundUpToPowerOfTwo());
        return parts.entrySet().stream()
                .filter(part -> part.getValue().bytes() > 0)
                .sorted(Map.Entry.<String, ByteSize>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .map(part -> new Share(part.getKey(), part.getValue().toString()))
                .toList();
    }
}

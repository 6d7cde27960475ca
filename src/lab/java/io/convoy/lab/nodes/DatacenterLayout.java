package io.convoy.lab.nodes;

import io.convoy.base.ClusterName;
import io.convoy.lab.servers.TestClusterSettings;
import io.convoy.provision.NodeOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Builds the node orders for one small Cassandra datacenter with one node per rack ({@code r1}, {@code r2} and so on).
 *
 * @param addressPrefix the first three octets of the addresses, for example {@code 127.11.1}; the last octet counts
 *     from 1
 * @param seeds the seed addresses, or an empty list to use the datacenter's own nodes
 * @param settings additional {@code cassandra.yaml} settings for every node
 */
public record DatacenterLayout(
        ClusterName cluster,
        String datacenter,
        String block,
        int nodes,
        String version,
        List<String> seeds,
        Map<String, String> settings) {

    public DatacenterLayout {
        seeds = List.copyOf(seeds);
        settings = Map.copyOf(settings);
    }

    /** Returns the layout of a new cluster's first datacenter, with the lab's default Cassandra version. */
    public static DatacenterLayout first(String cluster, String datacenter, String block, int nodes) {
        return new DatacenterLayout(
                new ClusterName(cluster), datacenter, block, nodes, LabCluster.USUAL_VERSION, List.of(), Map.of());
    }

    /** Returns the layout of another datacenter of this cluster, which uses this datacenter's nodes as seeds. */
    public DatacenterLayout beside(String otherDatacenter, String otherBlock, int otherNodes) {
        return new DatacenterLayout(cluster, otherDatacenter, otherBlock, otherNodes, version, addresses(), settings);
    }

    public DatacenterLayout withSettings(Map<String, String> other) {
        return new DatacenterLayout(cluster, datacenter, block, nodes, version, seeds, other);
    }

    public DatacenterLayout withVersion(String other) {
        return new DatacenterLayout(cluster, datacenter, block, nodes, other, seeds, settings);
    }

    public List<String> addresses() {
        return numbers().mapToObj(this::address).toList();
    }

    public List<NodeOrder> orders() {
        return numbers().mapToObj(this::order).toList();
    }

    private NodeOrder order(int number) {
        Map<String, String> all = TestClusterSettings.of(cluster.value(), seeds.isEmpty() ? addresses() : seeds);
        all.putAll(settings);
        return new NodeOrder(
                cluster,
                datacenter.replace('_', '-') + "-" + number,
                new NodeOrder.Placement(datacenter, "r" + number, Optional.empty()),
                Optional.of(address(number)),
                "cassandra",
                version,
                all);
    }

    private IntStream numbers() {
        return IntStream.rangeClosed(1, nodes);
    }

    private String address(int number) {
        return block + "." + number;
    }
}

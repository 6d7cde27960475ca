package io.convoy.program.cost.sizing;

import io.convoy.common.base.ClusterName;
import io.convoy.program.cost.prices.Amount;
import java.util.List;
import java.util.Optional;

/** The proposed nodes for each new datacenter of a cluster. */
public record Sizing(ClusterName cluster, int headroomPercent, List<DatacenterSizing> datacenters) {
    public Sizing {
        datacenters = List.copyOf(datacenters);
    }

    /**
     * The proposal for one datacenter.
     *
     * @param current the old nodes, such as "6 × i3.2xlarge"
     * @param planned the new nodes in the inventory; empty if the cluster has no target
     * @param proposal empty if no proposal is possible; {@code notes} then says why
     * @param alternatives the next best types
     */
    public record DatacenterSizing(
            String datacenter,
            String location,
            String current,
            Optional<String> planned,
            List<String> racks,
            Optional<MachineChoice> proposal,
            List<MachineChoice> alternatives,
            List<String> notes) {}

    /**
     * A machine type, with a number of nodes that meets every {@link SizingRule}.
     *
     * @param attachedDiskBytes the size of the disk that each node needs; empty if the type has local disks
     * @param monthly the monthly cost of all nodes and disks; empty for a caller who may not see prices
     * @param decidedBy the rule that needs the most nodes
     */
    public record MachineChoice(
            String type,
            int nodes,
            int nodesPerRack,
            Optional<Long> attachedDiskBytes,
            Optional<Amount> monthly,
            SizingRule decidedBy,
            List<SizingRule> rules) {
        public String describe() {
            return nodes + " × " + type;
        }

        private MachineChoice withoutPrice() {
            return new MachineChoice(type, nodes, nodesPerRack, attachedDiskBytes, Optional.empty(), decidedBy, rules);
        }
    }

    /** One requirement, such as disk space or CPU, and how many nodes of a given machine type it takes to meet it. */
    public record SizingRule(String name, int nodes, String reason) {}

    public Sizing withoutPrices() {
        return new Sizing(
                cluster,
                headroomPercent,
                datacenters.stream()
                        .map(site -> new DatacenterSizing(
                                site.datacenter(),
                                site.location(),
                                site.current(),
                                site.planned(),
                                site.racks(),
                                site.proposal().map(MachineChoice::withoutPrice),
                                site.alternatives().stream()
                                        .map(MachineChoice::withoutPrice)
                                        .toList(),
                                site.notes()))
                        .toList());
    }
}

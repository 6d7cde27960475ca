package io.convoy.program.cost.sizing;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Plurals;
import io.convoy.program.cost.prices.MachineType;
import io.convoy.program.cost.prices.PriceList;
import io.convoy.program.cost.sizing.Sizing.SizingRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * Computes how many nodes of a machine type one datacenter needs.
 *
 * @param oldNodes the type of each old node
 * @param growth the factor by which data and load may grow, such as 1.2
 */
record SizingRules(Workload workload, List<MachineType> oldNodes, int racks, double growth) {
    private static final double TIB = 0x1p40;
    private static final double MAX_CPU_SHARE = 0.8;
    private static final double MEMORY_GIB_PER_VCPU = 4;
    private static final double BYTES_PER_MEGABIT = 125_000;

    /**
     * Returns whether the machine type suits the workload in memory, local disks and processor architecture, and has a
     * known bandwidth if the network load is to be checked.
     */
    boolean isSuitable(MachineType type) {
        int usualMemoryGib =
                switch (workload.kind()) {
                    case CASSANDRA -> 16;
                    case KAFKA -> 8;
                };
        double minMemory = Math.min(
                usualMemoryGib,
                oldNodes.stream().mapToDouble(MachineType::memoryGib).min().orElse(Double.MAX_VALUE));
        boolean needsLocalDisk = oldNodes.stream()
                .anyMatch(old -> old.localDiskGb().isPresent()
                        && old.location().provider().equals(type.location().provider()));
        return type.memoryGib() >= minMemory
                && (!needsLocalDisk || type.localDiskGb().isPresent())
                && (workload.peakNetworkBytes().isEmpty() || type.networkMbps().isPresent())
                && (workload.architecture().isEmpty() || workload.architecture().equals(type.architecture()));
    }

    /**
     * An amount that the nodes must provide together.
     *
     * @param perNode what one node provides; empty if the requirement does not concern its type
     * @param isPerRack whether each rack has an equal share, however few nodes it has, as with replicas of the data
     */
    record Requirement(
            String name,
            double needed,
            Function<MachineType, Optional<Double>> perNode,
            boolean isPerRack,
            String reason) {

        Optional<SizingRule> applyTo(MachineType type) {
            // The tolerance keeps a rounding error from adding a node.
            return perNode.apply(type)
                    .map(capacity -> new SizingRule(name, (int) Math.ceil(needed / capacity - 1e-9), reason));
        }
    }

    List<Requirement> listRequirements() {
        List<Requirement> rules = new ArrayList<>();
        rules.add(new Requirement(
                "replicas",
                Math.max(workload.replicas(), racks),
                type -> Optional.of(1.0),
                false,
                "A replication factor of " + workload.replicas() + " in " + Plurals.format(racks, "rack")));
        workload.dataBytes().ifPresent(bytes -> addDataRules(rules, bytes * growth));
        addComputeRules(rules);
        workload.peakNetworkBytes()
                .ifPresent(bytes -> rules.add(new Requirement(
                        "network",
                        bytes * growth / survivingShare(),
                        type -> type.networkMbps().map(megabits -> megabits * BYTES_PER_MEGABIT),
                        false,
                        "The measured peak of " + format(bytes) + "/s with headroom" + describeFailure())));
        return rules;
    }

    private void addDataRules(List<Requirement> rules, double bytes) {
        rules.add(new Requirement(
                "disk",
                bytes,
                type -> type.localDiskGb()
                        .map(gigabytes -> gigabytes * PriceList.BYTES_PER_GB * workload.maxDiskShare()),
                true,
                format(bytes) + " with headroom may fill " + Math.round(workload.maxDiskShare() * 100)
                        + " % of the disks"));
        double maxPerNode =
                switch (workload.kind()) {
                    case CASSANDRA -> 2 * TIB;
                    case KAFKA -> 8 * TIB;
                };
        rules.add(new Requirement(
                "data per node",
                bytes,
                type -> Optional.of(maxPerNode),
                true,
                "A node holds at most " + format(maxPerNode) + ", so that it can be replaced in hours"));
    }

    private void addComputeRules(List<Requirement> rules) {
        double vcpus = oldNodes.stream().mapToDouble(MachineType::vcpus).sum();
        double memory = oldNodes.stream().mapToDouble(MachineType::memoryGib).sum();
        if (workload.peakCpuShare().isEmpty()) {
            rules.add(requireVcpus(
                    vcpus, "The load is not measured, so today's " + Math.round(vcpus) + " vCPUs are kept"));
            rules.add(requireMemory(
                    memory, "The load is not measured, so today's " + Math.round(memory) + " GiB of memory are kept"));
            return;
        }
        double busy = vcpus * workload.peakCpuShare().get();
        double needed = busy * growth / survivingShare() / MAX_CPU_SHARE;
        rules.add(requireVcpus(
                needed,
                String.format(
                        Locale.ROOT,
                        "The measured peak of %.1f vCPUs with headroom may use %.0f %% of the processors%s",
                        busy,
                        MAX_CPU_SHARE * 100,
                        describeFailure())));
        double memoryPerVcpu = Math.min(MEMORY_GIB_PER_VCPU, memory / vcpus);
        rules.add(requireMemory(
                needed * memoryPerVcpu,
                String.format(Locale.ROOT, "Each vCPU that is needed gets %.1f GiB", memoryPerVcpu)));
    }

    /**
     * Returns the share of the nodes that is left when one rack is down. With two racks, each must carry the whole
     * load.
     */
    private double survivingShare() {
        return racks == 1 ? 1 : (racks - 1.0) / racks;
    }

    private String describeFailure() {
        return racks == 1 ? "" : " while one of " + racks + " racks is down";
    }

    private static Requirement requireVcpus(double vcpus, String reason) {
        return new Requirement("CPU", vcpus, type -> Optional.of(type.vcpus()), false, reason);
    }

    private static Requirement requireMemory(double gibibytes, String reason) {
        return new Requirement("memory", gibibytes, type -> Optional.of(type.memoryGib()), false, reason);
    }

    private static ByteSize format(double bytes) {
        return new ByteSize(Math.round(bytes));
    }
}

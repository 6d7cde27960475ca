package io.convoy.program.cost.sizing;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.program.cost.prices.Amount;
import io.convoy.program.cost.prices.Location;
import io.convoy.program.cost.prices.MachineType;
import io.convoy.program.cost.prices.PriceList;
import io.convoy.program.cost.sizing.Sizing.DatacenterSizing;
import io.convoy.program.cost.sizing.Sizing.MachineChoice;
import io.convoy.program.cost.sizing.Sizing.SizingRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Proposes the machine type and number of a cluster's new nodes: the cheapest type that meets the
 * {@link SizingRules} with the target's number of nodes. If none does, it proposes the fewest nodes that suffice, in equal racks.
 *
 * @param headroomPercent the growth of data and load to allow for
 */
public record ClusterSizer(PriceList prices, int headroomPercent) {
    public static final int DEFAULT_HEADROOM_PERCENT = 20;
    private static final long MIN_DISK_GIB = 10;
    private static final int MAX_ALTERNATIVES = 3;

    /**
     * A possible machine type and node count, with the monthly price by which it is ranked. If the catalogue lacks the
     * target region, that price comes from another region of the provider.
     */
    private record Candidate(MachineChoice choice, Amount rankingPrice) {}

    /** Proposes nodes for each of the cluster's new datacenters or, if none is planned, for each existing one. */
    public Sizing size(Cluster cluster) {
        List<MigrationTarget.TargetDatacenter> targets =
                cluster.target().map(MigrationTarget::datacenters).orElse(List.of());
        return new Sizing(
                cluster.name(),
                headroomPercent,
                targets.isEmpty()
                        ? cluster.datacenters().stream()
                                .map(source -> sizeDatacenter(cluster, source, Optional.empty()))
                                .toList()
                        : targets.stream()
                                .map(target -> sizeDatacenter(
                                        cluster, cluster.findSourceOf(target), Optional.of(target.datacenter())))
                                .toList());
    }

    private DatacenterSizing sizeDatacenter(Cluster cluster, Datacenter source, Optional<Datacenter> planned) {
        Datacenter target = planned.orElse(source);
        Location location = Location.of(target);

        SizingRules rules = createRules(cluster, source, target);
        Workload workload = rules.workload();
        List<MachineType> oldNodes = rules.oldNodes();
        List<String> notes = new ArrayList<>(workload.problems());
        List<Candidate> ranked = List.of();
        if (ExistingTarget.isAt(cluster, target.name())) {
            notes.add("The target is an existing cluster, which its owner sizes.");
        } else if (workload.dataBytes().isEmpty()) {
            notes.add("The size of the data is unknown: set dataSize in the inventory.");
        } else if (oldNodes.isEmpty()) {
            notes.add("The capacity of the old nodes (" + describeNodes(cluster, source)
                    + ") is unknown: give each a nodeSize that the catalogue lists for " + source.provider()
                    + ", or add their type to it.");
        } else {
            ranked = rankCandidates(rules, target, notes);
        }
        describeLayout(rules).ifPresent(notes::add);
        List<MachineChoice> choices = ranked.stream().map(Candidate::choice).toList();
        choices.stream().findFirst().ifPresent(choice -> notes.addAll(describeChanges(source, target, choice)));
        if (!choices.isEmpty() && prices.rates().hasExamples()) {
            notes.add(PriceList.EXAMPLES_NOTE);
        }
        choices.stream()
                .findFirst()
                .flatMap(choice -> prices.catalogue().findType(location, choice.type()))
                .flatMap(MachineType::architecture)
                .filter(architecture -> oldNodes.stream()
                        .flatMap(old -> old.architecture().stream())
                        .anyMatch(old -> !old.equals(architecture)))
                .ifPresent(architecture -> notes.add(
                        "The processors change to " + architecture + ". The label architecture restricts the choice."));
        return new DatacenterSizing(
                target.name(),
                location.toString(),
                describeNodes(cluster, source),
                planned.map(datacenter -> describeNodes(cluster, datacenter)),
                target.racks(),
                choices.stream().findFirst(),
                choices.stream().skip(1).limit(MAX_ALTERNATIVES).toList(),
                List.copyOf(notes));
    }

    private SizingRules createRules(Cluster cluster, Datacenter source, Datacenter target) {
        return new SizingRules(
                Workload.of(cluster, source),
                findOldNodes(source),
                target.racks().size(),
                1 + headroomPercent / 100.0);
    }

    /** Returns whether the new nodes, which must be of one type, and their disks still meet every rule. */
    public boolean isSufficient(Cluster cluster, Datacenter source, MigrationTarget.TargetDatacenter planned) {
        Datacenter target = planned.datacenter();
        SizingRules rules = createRules(cluster, source, target);
        List<String> types = target.nodeSizes().distinct().toList();
        return types.size() == 1
                && !rules.oldNodes().isEmpty()
                && prices.catalogue()
                        .findType(Location.of(target), types.get(0))
                        .filter(rules::isSuitable)
                        .map(type -> toCandidate(rules, rules.listRequirements(), target, type)
                                .choice())
                        .filter(choice -> choice.nodes() == target.nodeCount()
                                && choice.attachedDiskBytes().orElse(0L)
                                        <= planned.diskSize()
                                                .map(ByteSize::bytes)
                                                .orElse(Long.MAX_VALUE))
                        .isPresent();
    }

    /** Names what a choice changes besides the machine type. */
    public List<String> describeChanges(Datacenter source, Datacenter target, MachineChoice choice) {
        List<String> changes = new ArrayList<>();
        if (choice.nodes() > target.nodeCount()) {
            changes.add("The number of nodes grows, because no type meets the sizing's rule '"
                    + choice.decidedBy().name() + "' with fewer.");
        }
        boolean isAttached = choice.attachedDiskBytes().isPresent();
        if (findOldNodes(source).stream().anyMatch(old -> old.localDiskGb().isPresent() == isAttached)) {
            changes.add(
                    isAttached
                            ? "The storage changes from local to attached disks. Check that their latency and throughput suffice."
                            : "The storage changes from attached to local disks, whose data is lost when a machine stops.");
        }
        return changes;
    }

    /** Returns the machine type of each existing node, or an empty list if the type of any node is unknown. */
    private List<MachineType> findOldNodes(Datacenter source) {
        List<MachineType> types = source.nodeSizes()
                .flatMap(name -> prices.catalogue().findType(Location.of(source), name).stream())
                .toList();
        return types.size() == source.nodeCount() ? types : List.of();
    }

    private List<Candidate> rankCandidates(SizingRules rules, Datacenter target, List<String> notes) {
        Location location = Location.of(target);
        List<SizingRules.Requirement> requirements = rules.listRequirements();
        Collection<MachineType> types = prices.catalogue().listTypes(location);
        List<Candidate> candidates = types.stream()
                .filter(type -> type.usdPerHour().isPresent() && rules.isSuitable(type))
                .map(type -> toCandidate(rules, requirements, target, type))
                .toList();
        if (candidates.isEmpty()) {
            notes.add("The catalogue has no suitable machine type with a price for " + location + ": add some.");
            return List.of();
        }
        if (types.stream().noneMatch(type -> type.location().equals(location))) {
            notes.add("The catalogue lacks " + location
                    + ", so types are ranked by their prices in other regions. Check that the type is available.");
        }
        List<Candidate> priced = candidates.stream()
                .filter(candidate -> candidate.rankingPrice().unknown().isEmpty())
                .toList();
        if (priced.size() < candidates.size()) {
            notes.add("The price of attached disks is unknown, so "
                    + (priced.isEmpty()
                            ? "types are ranked without it."
                            : "only types with local disks are compared."));
        }
        List<Candidate> comparable = priced.isEmpty() ? candidates : priced;
        return comparable.stream()
                .sorted(Comparator.comparingInt(
                                (Candidate candidate) -> candidate.choice().nodes())
                        .thenComparingDouble(
                                candidate -> candidate.rankingPrice().knownUsd()))
                .toList();
    }

    private Candidate toCandidate(
            SizingRules rules, List<SizingRules.Requirement> requirements, Datacenter target, MachineType type) {
        Location location = Location.of(target);
        int racks = rules.racks();
        int planned = target.nodeCount();
        int inEqualRacks = target.layout().smallestRackSize() * racks;
        List<SizingRule> all = new ArrayList<>();
        boolean fits = true;
        for (SizingRules.Requirement requirement : requirements) {
            Optional<SizingRule> rule = requirement.applyTo(type);
            rule.ifPresent(all::add);
            fits &= rule.map(SizingRule::nodes).orElse(0) <= (requirement.isPerRack() ? inEqualRacks : planned);
        }
        SizingRule deciding = Collections.max(all, Comparator.comparingInt(SizingRule::nodes));
        // Racks that are too uneven for the data grow, so that an unchanged number always means unchanged racks.
        int perRack = ((fits ? planned : Math.max(planned + 1, deciding.nodes())) + racks - 1) / racks;
        int nodes = fits ? planned : perRack * racks;
        int sharingNodes = fits ? inEqualRacks : nodes;
        Optional<Long> disk = rules.workload()
                .diskBytes()
                .filter(bytes -> type.localDiskGb().isEmpty())
                .map(bytes ->
                        Math.max(MIN_DISK_GIB, (long) Math.ceil(bytes * rules.growth() / sharingNodes / 0x1p30)) << 30);
        Function<Location, Amount> priceIn = place -> prices.priceMachine(place, type.name())
                .plus(prices.priceDisk(place, disk.orElse(0L).doubleValue()))
                .times(nodes);
        return new Candidate(
                new MachineChoice(
                        type.name(), nodes, perRack, disk, Optional.of(priceIn.apply(location)), deciding, all),
                priceIn.apply(type.location()));
    }

    /** Returns a warning about the loss of a zone if the datacenter has fewer than three racks. */
    private static Optional<String> describeLayout(SizingRules rules) {
        int replicas = rules.workload().replicas();
        if (rules.racks() == 1) {
            return Optional.of("All nodes are in one zone, so its loss stops the cluster.");
        }
        if (rules.racks() != 2) {
            return Optional.empty();
        }
        String consequence =
                switch (rules.workload().kind()) {
                    case CASSANDRA -> "QUORUM fails while a zone is down; only LOCAL_ONE keeps working.";
                    case KAFKA -> "Writes with acks=all survive the loss of a zone only with min.insync.replicas=1.";
                };
        return Optional.of("A replication factor of " + replicas
                + " in two zones: each zone must carry the whole load. " + consequence);
    }

    private static String describeNodes(Cluster cluster, Datacenter datacenter) {
        return datacenter.nodes(cluster.name()).stream()
                .collect(Collectors.groupingBy(
                        node -> node.nodeSize().orElse("unknown type"), TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(type -> type.getValue() + " × " + type.getKey())
                .collect(Collectors.joining(", "));
    }
}

package io.convoy.program.targeting;

import io.convoy.inventory.importer.syntax.SourceItem;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.model.ValueSyntax;
import io.convoy.inventory.targets.NewDatacenters;
import io.convoy.inventory.targets.PublicRegions;
import io.convoy.inventory.targets.Remarks;
import io.convoy.inventory.targets.TargetDoubts;
import io.convoy.inventory.targets.TargetField;
import io.convoy.program.cost.prices.Catalogue;
import io.convoy.program.cost.prices.Location;
import io.convoy.program.cost.prices.PriceList;
import io.convoy.program.cost.sizing.ClusterSizer;
import io.convoy.program.targeting.MatchedRules.RuleValue;
import io.convoy.program.targeting.Rule.Destination;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Derives one cluster's new datacenters: first their places, then their machines, then their addresses. */
final class DatacenterRules {

    private final Cluster cluster;
    private final MatchedRules matched;
    private final PriceList prices;
    private final Optional<Cluster> approved;
    private final NewDatacenters builder;

    DatacenterRules(Cluster cluster, MatchedRules matched, PriceList prices, Optional<Cluster> approved) {
        this.approved = approved;
        this.cluster = cluster;
        this.matched = matched;
        this.prices = prices;
        this.builder = new NewDatacenters(cluster);
    }

    /** Returns the path under which the origin of a new datacenter's value is recorded. */
    static String pathOf(String source, TargetField field) {
        return "target." + field.word() + "/" + source;
    }

    static String pathOfDisk(String source) {
        return "target.disk-size/" + source;
    }

    /** Returns the cluster's own new datacenters, with machine types and addresses if they have none. */
    List<TargetDatacenter> completeOwn() {
        if (RuleResolver.hasTargetLabels(cluster)) {
            TargetDoubts.listBesideOwnTarget(cluster)
                    .forEach(doubt -> matched.notes().add(doubt + ". The cluster keeps its own target."));
        }
        return cluster.target().orElseThrow().datacenters().stream()
                .map(planned -> addMachines(planned, true))
                .toList();
    }

    /** Returns a successor for each datacenter that moves. If one has no destination, none is returned, so that no datacenter is forgotten. */
    List<TargetDatacenter> createSuccessors() {
        List<String> doubts = RuleResolver.hasTargetLabels(cluster)
                ? TargetDoubts.list(cluster, this::findDefaultProvider, this::isKnownRegion)
                : List.of();
        if (!doubts.isEmpty()) {
            Optional<MigrationTarget> kept = approved.filter(this::hasSameCells).flatMap(Cluster::target);
            doubts.forEach(doubt -> matched.notes()
                    .add(doubt
                            + (kept.isPresent()
                                    ? ". The cluster keeps its target while its plan is approved."
                                    : ". Until then, the cluster has no target.")));
            return kept.map(MigrationTarget::datacenters).orElse(List.of());
        }
        List<Datacenter> unmapped = cluster.datacenters().stream()
                .filter(source -> !readOwnValues(source).containsKey(TargetField.REGION)
                        && findMappingRule(source).isEmpty())
                .toList();
        if (unmapped.isEmpty()) {
            return cluster.datacenters().stream()
                    .flatMap(source -> createSuccessor(source).stream())
                    .toList();
        }
        if (RuleResolver.hasTargetLabels(cluster)
                || matched.rules().stream()
                        .anyMatch(rule ->
                                !rule.regions().isEmpty() || rule.sections().containsKey("target"))) {
            unmapped.forEach(source -> matched.notes()
                    .add("No target, because " + source.provider() + "/" + source.region()
                            + " has no target region. Name one, or 'stay'."));
        }
        return List.of();
    }

    /** Version 0.3.0 gave a target in spite of unreadable cells, and did not store those such as "TBD". */
    private boolean hasSameCells(Cluster before) {
        return before.datacenters().equals(cluster.datacenters())
                && cluster.labels().entrySet().stream()
                        .filter(label -> TargetField.findByLabel(label.getKey()).isPresent())
                        .allMatch(label -> before.labels().containsKey(label.getKey())
                                ? label.getValue()
                                        .equalsIgnoreCase(before.labels().get(label.getKey()))
                                : Remarks.isOpenPlaceholder(label.getValue()));
    }

    private String findDefaultProvider(Datacenter source) {
        return findMappingRule(source)
                .flatMap(rule -> rule.findDestination(source))
                .flatMap(Destination::provider)
                .orElse(source.provider());
    }

    private boolean isKnownRegion(String provider, String region) {
        return prices.catalogue().hasLocation(new Location(provider, region))
                || matched.rules().stream()
                        .flatMap(rule -> rule.regions().values().stream())
                        .anyMatch(destination -> destination.provider().equals(Optional.of(provider))
                                && destination.region().equals(Optional.of(region)));
    }

    private Optional<TargetDatacenter> createSuccessor(Datacenter source) {
        Map<TargetField, String> values = readOwnValues(source);
        Stream.of(TargetField.values())
                .filter(TargetField::isPerDatacenter)
                .forEach(field -> recordOrigin(
                        source, field, values.containsKey(field) ? MatchedRules.OWN : MatchedRules.DEFAULT));
        BiConsumer<TargetField, RuleValue> fillGap = (field, value) -> {
            if (values.putIfAbsent(field, value.text()) == null) {
                recordOrigin(source, field, value.origin());
            }
        };
        findMappingRule(source).ifPresent(rule -> {
            Destination destination = rule.findDestination(source).orElseThrow();
            if (!destination.zonesByRack().isEmpty()
                    && !destination.zonesByRack().keySet().containsAll(source.racks())) {
                matched.notes()
                        .add("The map of zones in " + rule.origin()
                                + " lacks a current rack, so its zones are used as a list.");
            }
            String provider = destination.provider().orElse(source.provider());
            if (!values.containsKey(TargetField.REGION)
                    && !values.getOrDefault(TargetField.PROVIDER, provider).equals(provider)) {
                throw new IllegalArgumentException(
                        "Its target provider is not that of " + rule.origin() + ": name its target region too");
            }
            fillGap.accept(TargetField.PROVIDER, new RuleValue(provider, rule.origin()));
            fillGap.accept(
                    TargetField.REGION, new RuleValue(destination.region().orElse(source.region()), rule.origin()));
        });
        String region = values.getOrDefault(TargetField.REGION, source.region());
        if (region.equals(TargetField.STAY)) {
            return Optional.empty();
        }
        Patterns patterns = Patterns.forCluster(cluster).forDatacenter(source, region);
        findZones(source, region).ifPresent(zones -> fillGap.accept(TargetField.ZONES, zones));
        matched.findValue("datacenter", patterns, TargetField.DATACENTER::parse)
                .ifPresent(name -> fillGap.accept(TargetField.DATACENTER, name));
        if (!values.containsKey(TargetField.ADDRESSES)) {
            matched.findValue("nodes", patterns, TargetField.NODES::parse)
                    .ifPresent(nodes -> fillGap.accept(TargetField.NODES, nodes));
        }
        return Optional.of(addMachines(
                new TargetDatacenter(builder.createSuccessor(source, values), Optional.of(source.name())),
                values.containsKey(TargetField.NODES) || values.containsKey(TargetField.ADDRESSES)));
    }

    /** Zones belong to a region, so a cluster with a region of its own gets those of any destination in that region. */
    private Optional<RuleValue> findZones(Datacenter source, String region) {
        return matched.rules().stream()
                .flatMap(rule -> Stream.concat(
                                rule.findDestination(source).stream(),
                                rule.regions().values().stream()
                                        .filter(other -> other.region().isPresent()))
                        .filter(destination ->
                                destination.region().orElse(source.region()).equals(region)
                                        && !destination.zones().isEmpty())
                        .map(destination ->
                                new RuleValue(String.join(",", destination.listZonesFor(source)), rule.origin())))
                .findFirst();
    }

    private TargetDatacenter addMachines(TargetDatacenter planned, boolean hasFixedCount) {
        if (ExistingTarget.of(cluster).isPresent()
                || matched.rules().stream()
                        .flatMap(rule -> Stream.ofNullable(rule.sections().get("target")))
                        .flatMap(section -> section.findValue("existing").stream())
                        .findFirst()
                        .filter(value ->
                                value instanceof SourceItem.Scalar scalar && ValueSyntax.parseBoolean(scalar.text()))
                        .isPresent()) {
            // The brokers of an existing cluster are not Convoy's to size or to name.
            return planned;
        }
        Datacenter source = cluster.findSourceOf(planned);
        Patterns patterns = Patterns.forCluster(cluster)
                .forDatacenter(source, planned.datacenter().region());
        TargetDatacenter sized = planned.datacenter().nodeSizes().findAny().isPresent()
                ? planned
                : matched.findValue("nodeSize", patterns, TargetField.NODE_SIZE::parse)
                        .map(size -> applySize(planned, size, hasFixedCount, patterns))
                        .orElse(planned);
        noteUnknownNames(source, sized.datacenter());
        return sized.withDatacenter(addAddresses(source, sized.datacenter(), patterns));
    }

    private TargetDatacenter applySize(
            TargetDatacenter planned, RuleValue size, boolean hasFixedCount, Patterns patterns) {
        Datacenter source = cluster.findSourceOf(planned);
        recordOrigin(source, TargetField.NODE_SIZE, size.origin());
        if (!size.text().equals(Rule.AUTO)) {
            return planned.withDatacenter(
                    builder.revise(planned.datacenter(), Map.of(TargetField.NODE_SIZE, size.text())));
        }
        int headroom = matched.findValue("headroom", patterns, text -> text)
                .map(value -> Integer.parseInt(value.text()))
                .orElse(ClusterSizer.DEFAULT_HEADROOM_PERCENT);
        TargetDatacenter sized = new AutomaticSize(cluster, new ClusterSizer(prices, headroom), matched.notes())
                .apply(planned, hasFixedCount, approved.flatMap(before -> before.findSuccessorOf(source.name())));
        if (sized.datacenter().nodeCount() != planned.datacenter().nodeCount()) {
            recordOrigin(source, TargetField.NODES, size.origin());
        }
        if (!sized.diskSize().equals(planned.diskSize())) {
            matched.origins().put(pathOfDisk(source.name()), size.origin());
        }
        return sized;
    }

    /** Notes likely typing errors. They are used all the same, because regions and machine types may be private. */
    private void noteUnknownNames(Datacenter source, Datacenter planned) {
        Location location = Location.of(planned);
        Catalogue catalogue = prices.catalogue();
        if (PublicRegions.isForeign(planned.provider(), planned.region())
                && !location.equals(Location.of(source))
                && !catalogue.hasLocation(location)) {
            matched.notes()
                    .add(Quoted.of(planned.region()) + " is not spelled like a region of " + planned.provider()
                            + ". Correct it, unless it is a private one.");
        }
        planned.nodeSizes()
                .distinct()
                .filter(type -> catalogue.findType(location, type).isEmpty()
                        && !catalogue.listTypes(location).isEmpty())
                .forEach(type -> matched.notes()
                        .add("The catalogue has no type " + Quoted.of(type) + " for " + planned.provider()
                                + ". Correct it, or add it to the catalogue."));
    }

    private Datacenter addAddresses(Datacenter source, Datacenter datacenter, Patterns patterns) {
        if (matched.rules().stream().noneMatch(rule -> rule.values().containsKey("address"))
                || datacenter.nodes(cluster.name()).stream()
                        .anyMatch(node -> node.address().isPresent())) {
            return datacenter;
        }
        return builder.assignAddresses(datacenter, (number, rack) -> {
            RuleValue address = matched.findValue("address", patterns.forNode(number, rack), Endpoint::normalizeHost)
                    .orElseThrow();
            recordOrigin(source, TargetField.ADDRESSES, address.origin());
            return address.text();
        });
    }

    private Map<TargetField, String> readOwnValues(Datacenter source) {
        return TargetField.readDatacenterValues(cluster.labels(), source);
    }

    private Optional<Rule> findMappingRule(Datacenter source) {
        return matched.rules().stream()
                .filter(rule -> rule.findDestination(source).isPresent())
                .findFirst();
    }

    private void recordOrigin(Datacenter source, TargetField field, String origin) {
        matched.origins().put(pathOf(source.name(), field), origin);
    }
}

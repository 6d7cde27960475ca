package io.convoy.program.targeting;

import io.convoy.inventory.importer.syntax.SourceItem.Mapping;
import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.rules.selection.Selector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Values for the clusters that a selector matches. They keep their places in the document, for error messages.
 *
 * @param regions the destinations by current region: {@code provider/region}, {@code region} or {@code *}
 * @param values the single values, by the keys in {@link #VALUE_KEYS}, and {@link #PORT}
 * @param sections parts of an inventory entry, by the keys in {@link #SECTION_KEYS}
 */
record Rule(
        String name,
        Selector selector,
        Map<String, Destination> regions,
        Map<String, Scalar> values,
        Map<String, Mapping> sections) {

    static final List<String> VALUE_KEYS = List.of("datacenter", "nodes", "nodeSize", "headroom", "address");
    static final List<String> SECTION_KEYS = List.of("access", "metadata", "target");

    /** The key below {@code access} with the port at which the nodes' addresses serve as contact points. */
    static final String PORT = "port";

    /** The {@code nodeSize} that stands for the proposal of the sizing. */
    static final String AUTO = "auto";

    /**
     * Where a region's datacenters go. An empty provider or region stays as it is.
     *
     * @param zonesByRack the new zone of each current rack; empty if {@code zones} was written as a list
     */
    record Destination(
            Optional<String> provider, Optional<String> region, List<String> zones, Map<String, String> zonesByRack) {

        /** Returns the new zones. If the map has all of the source's racks, they are in the order of those racks. */
        List<String> listZonesFor(Datacenter source) {
            return zonesByRack.keySet().containsAll(source.racks())
                    ? source.racks().stream().map(zonesByRack::get).toList()
                    : zones;
        }
    }

    /** Returns the rules that select the cluster as it runs today, so that {@code region} and {@code nodes} never mean those of its target. */
    static List<Rule> listMatching(List<Rule> rules, Cluster own) {
        if (rules.isEmpty()) {
            return rules;
        }
        SchedulingSubject subject = SchedulingSubject.of(
                own.withSections(own.profile(), own.datacenters(), Optional.empty()), DurationModel.DEFAULT);
        return rules.stream().filter(rule -> rule.selector.matches(subject)).toList();
    }

    Optional<Destination> findDestination(Datacenter source) {
        return Stream.of(source.provider() + "/" + source.region(), source.region(), "*")
                .flatMap(key -> Stream.ofNullable(regions.get(key)))
                .findFirst();
    }

    String origin() {
        return "rule " + name;
    }
}

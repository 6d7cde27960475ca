package io.convoy.inventory.binding;

import io.convoy.base.ClusterName;
import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.Kind;
import io.convoy.inventory.model.Quoted;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Binds a parsed inventory to a {@link Fleet} and checks the rules that span several clusters. */
final class InventoryBinder {

    private static final List<String> KEYS = List.of("apiVersion", "kind", "fleet", "defaults", "clusters");

    /**
     * The maximum number of nodes in a fleet. A tiny file can declare huge node counts, and each node is expanded and
     * checked.
     */
    private static final int MOST_NODES = 500_000;

    private final Problems problems;

    InventoryBinder(Problems problems) {
        this.problems = problems;
    }

    /** Returns the fleet, or throws a {@code Refusal} that lists all problems of the document. */
    Fleet bind(Item document) {
        Fields fields = Fields.of(document, problems, KEYS).orElseThrow(problems::refusal);
        fields.required("apiVersion", text -> only("convoy/v1", text));
        fields.required("kind", text -> only("Inventory", text));
        String fleet = fields.required("fleet", Fleet::checkedName).orElse(Fleet.DEFAULT_NAME);
        Defaults defaults =
                fields.item("defaults").map(item -> Defaults.of(item, problems)).orElse(Defaults.NONE);
        if (!fields.has("clusters")) {
            fields.requiredList("clusters");
        }
        List<Cluster> clusters = clusters(fields.list("clusters"), defaults);
        problems.throwIfAny();
        return new Fleet(fleet, clusters);
    }

    private List<Cluster> clusters(List<Item> items, Defaults defaults) {
        Sharing sharing = new Sharing();
        ClusterBinder binder = new ClusterBinder(problems, defaults, sharing);
        List<Cluster> clusters = new ArrayList<>();
        Map<ClusterName, Place> places = new HashMap<>();
        Map<ClusterName, Kind> kinds = new LinkedHashMap<>();
        long nodes = 0;
        for (Item item : items) {
            Optional<Cluster> cluster = binder.bind(item);
            cluster.ifPresent(clusters::add);
            nodes += cluster.map(Cluster::nodeCount).orElse(0);
            if (nodes > MOST_NODES) {
                throw problems.refusal(
                        item.place(), "From here on the fleet has more than " + MOST_NODES + " nodes: split it");
            }
            if (item instanceof Item.Mapping mapping) {
                checkOnce(mapping, places);
            }
        }
        clusters.forEach(cluster -> kinds.put(cluster.name(), cluster.kind()));
        // An invalid cluster still exists in the file. Assume Kafka, so that references to it cause no further
        // problems.
        places.keySet().forEach(name -> kinds.putIfAbsent(name, Kind.KAFKA));
        sharing.check(kinds, problems);
        return clusters;
    }

    private void checkOnce(Item.Mapping cluster, Map<ClusterName, Place> places) {
        if (!(cluster.value("name").orElse(null) instanceof Item.Scalar name)) {
            return;
        }
        String text = name.text().strip();
        if (!ClusterName.isValid(text)) {
            return;
        }
        Place earlier = places.putIfAbsent(new ClusterName(text), name.place());
        if (earlier != null) {
            problems.add(name.place(), "Cluster '" + text + "' is in this file already, in line " + earlier.line());
        }
    }

    private static String only(String expected, String text) {
        if (!text.equals(expected)) {
            throw new IllegalArgumentException(Quoted.of(text) + " is not read here: write " + expected);
        }
        return text;
    }
}

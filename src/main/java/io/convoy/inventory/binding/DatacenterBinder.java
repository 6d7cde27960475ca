package io.convoy.inventory.binding;

import io.convoy.base.ClusterName;
import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.CountedNodes;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.NodeLayout;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.model.Target.TargetDatacenter;
import io.convoy.inventory.model.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Binds the datacenters of one cluster. The current datacenters must be bound before the target ones, which refer to
 * them.
 */
final class DatacenterBinder {

    private static final List<String> KEYS = List.of("name", "provider", "region", "racks", "nodes", "controllers");
    private static final List<String> TARGET_KEYS =
            List.of("name", "replaces", "provider", "region", "racks", "nodes", "controllers");

    private final Problems problems;
    private final ClusterName cluster;
    private final Defaults defaults;
    private final UniqueNames names;
    private final Map<String, Fields> present = new LinkedHashMap<>();

    DatacenterBinder(Problems problems, ClusterName cluster, Defaults defaults) {
        this.problems = problems;
        this.cluster = cluster;
        this.defaults = defaults;
        this.names = new UniqueNames(problems);
    }

    List<Datacenter> present(List<Item> items) {
        List<Datacenter> datacenters = new ArrayList<>();
        for (Item item : items) {
            Optional<Fields> fields = Fields.of(item, problems, KEYS);
            fields.flatMap(given -> datacenter(given, defaults::item)).ifPresent(datacenters::add);
            fields.ifPresent(this::remember);
        }
        return datacenters;
    }

    List<TargetDatacenter> planned(List<Item> items) {
        List<TargetDatacenter> datacenters = new ArrayList<>();
        for (Item item : items) {
            Fields.of(item, problems, TARGET_KEYS).flatMap(this::planned).ifPresent(datacenters::add);
        }
        return datacenters;
    }

    private Optional<TargetDatacenter> planned(Fields fields) {
        Optional<String> replaces = fields.optional("replaces", this::presentName);
        Optional<Fields> replaced = replaces.map(present::get);
        // A target datacenter inherits the provider and region of the datacenter that it replaces, unless it sets its
        // own.
        Inheritance inheritance =
                key -> replaced.flatMap(given -> given.item(key)).or(() -> defaults.item(key));
        return datacenter(fields, inheritance).map(datacenter -> new TargetDatacenter(datacenter, replaces));
    }

    private Optional<Datacenter> datacenter(Fields fields, Inheritance inheritance) {
        Optional<String> name = fields.required("name", Words::word);
        Optional<String> provider = fields.required("provider", inheritance.of("provider"), Words::loweredWord);
        Optional<String> region = fields.required("region", inheritance.of("region"), Words::loweredWord);
        LayoutBinder binder = new LayoutBinder(problems, names);
        Optional<NodeLayout> layout = binder.bind(fields);
        Optional<NodeLayout> controllers = binder.controllers(fields);
        name.ifPresent(given -> names.datacenter(given, fields.place()));
        if (!fields.sound()) {
            return Optional.empty();
        }
        Datacenter datacenter = new Datacenter(
                name.orElseThrow(), provider.orElseThrow(), region.orElseThrow(), layout.orElseThrow(), controllers);
        if (datacenter.layout() instanceof CountedNodes) {
            datacenter.nodes(cluster).forEach(node -> names.node(node, fields.place()));
            datacenter.controllerNodes(cluster).forEach(node -> names.node(node, fields.place()));
        }
        return Optional.of(datacenter);
    }

    private void remember(Fields fields) {
        fields.text("name").ifPresent(name -> present.putIfAbsent(name, fields));
    }

    private String presentName(String name) {
        if (!present.containsKey(name)) {
            throw new IllegalArgumentException("The cluster has no datacenter " + Quoted.of(name)
                    + " that could be replaced: it has " + String.join(", ", present.keySet()));
        }
        return name;
    }

    /** Supplies the values that a datacenter inherits for the keys that it omits. */
    private interface Inheritance {
        Optional<Item> of(String key);
    }
}

package io.convoy.inventory.importer.binding;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.SourceItem;
import io.convoy.inventory.importer.syntax.SourceLocation;
import io.convoy.inventory.model.CountedNodes;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.NodeLayout;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.model.ValueSyntax;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the datacenter entries of one cluster in an inventory file to model objects. The existing datacenters must
 * be converted before the migration's target datacenters, which name the ones that they replace.
 */
final class DatacenterBinder {

    private static final List<String> KEYS = List.of("name", "provider", "region", "racks", "nodes", "controllers");
    private static final List<String> TARGET_KEYS =
            List.of("name", "replaces", "diskSize", "provider", "region", "racks", "nodes", "controllers");

    private final ProblemCollector problems;
    private final ClusterName cluster;
    private final InventoryDefaults defaults;
    private final UniqueNameCheck names;
    private final Map<String, FieldReader> currentByName = new LinkedHashMap<>();

    DatacenterBinder(ProblemCollector problems, ClusterName cluster, InventoryDefaults defaults) {
        this.problems = problems;
        this.cluster = cluster;
        this.defaults = defaults;
        this.names = new UniqueNameCheck(problems);
    }

    List<Datacenter> bindCurrent(List<SourceItem> items) {
        List<Datacenter> datacenters = new ArrayList<>();
        for (SourceItem item : items) {
            Optional<FieldReader> fields = FieldReader.of(item, problems, KEYS);
            fields.flatMap(datacenterFields -> bindDatacenter(datacenterFields, defaults::findValue))
                    .ifPresent(datacenters::add);
            fields.ifPresent(this::indexByName);
        }
        return datacenters;
    }

    List<TargetDatacenter> bindTargets(List<SourceItem> items) {
        List<TargetDatacenter> datacenters = new ArrayList<>();
        for (SourceItem item : items) {
            FieldReader.of(item, problems, TARGET_KEYS)
                    .flatMap(this::bindTarget)
                    .ifPresent(datacenters::add);
        }
        return datacenters;
    }

    /**
     * Binds the datacenter that stands for an existing Kafka cluster. Convoy asks that cluster for its brokers, so the
     * nodes are optional, and so is the whole entry.
     */
    List<TargetDatacenter> bindExistingTarget(FieldReader target) {
        List<SourceItem> items = target.readList("datacenters");
        return bindTargets((items.isEmpty() ? List.<SourceItem>of(toMapping(target.place(), Map.of())) : items)
                .stream()
                        .map(item ->
                                item instanceof SourceItem.Mapping mapping ? completeExistingTarget(mapping) : item)
                        .toList());
    }

    private SourceItem completeExistingTarget(SourceItem.Mapping stated) {
        SourceLocation place = stated.place();
        Map<String, String> implied = new LinkedHashMap<>(Map.of("name", "existing"));
        currentByName.keySet().stream().findFirst().ifPresent(name -> implied.put("replaces", name));
        Map<String, SourceItem.Entry> entries =
                new LinkedHashMap<>(toMapping(place, implied).entries());
        if (stated.findValue("nodes").isEmpty()) {
            SourceItem rack = toMapping(place, Map.of("name", "unknown", "nodes", "1"));
            entries.put("racks", new SourceItem.Entry(place, new SourceItem.Sequence(place, List.of(rack))));
        }
        entries.putAll(stated.entries());
        return new SourceItem.Mapping(place, entries, stated.columns());
    }

    private static SourceItem.Mapping toMapping(SourceLocation place, Map<String, String> values) {
        Map<String, SourceItem.Entry> entries = new LinkedHashMap<>();
        values.forEach(
                (key, value) -> entries.put(key, new SourceItem.Entry(place, new SourceItem.Scalar(place, value))));
        return new SourceItem.Mapping(place, entries, Map.of());
    }

    private Optional<TargetDatacenter> bindTarget(FieldReader fields) {
        Optional<String> replaces = fields.readOptional("replaces", this::requireCurrentName);
        Optional<FieldReader> replaced = replaces.map(currentByName::get);
        // A target datacenter inherits the provider and region of the datacenter that it replaces, unless it sets its
        // own.
        InheritedValues inherited = key -> replaced.flatMap(datacenterFields -> datacenterFields.findItem(key))
                .or(() -> defaults.findValue(key));
        Optional<ByteSize> diskSize = fields.readOptional("diskSize", DatacenterBinder::parseDiskSize);
        return bindDatacenter(fields, inherited)
                .map(datacenter -> new TargetDatacenter(datacenter, replaces, diskSize));
    }

    private static ByteSize parseDiskSize(String text) {
        ByteSize size = ByteSize.parse(text);
        if (size.bytes() < 1L << 30) {
            throw new IllegalArgumentException(
                    Quoted.of(text) + " is too small for a disk: write a size such as 500GiB");
        }
        return size;
    }

    private Optional<Datacenter> bindDatacenter(FieldReader fields, InheritedValues inherited) {
        Optional<String> name = fields.readRequired("name", ValueSyntax::requireIdentifier);
        Optional<String> provider =
                fields.readRequired("provider", inherited.find("provider"), ValueSyntax::toLowerCaseIdentifier);
        Optional<String> region =
                fields.readRequired("region", inherited.find("region"), ValueSyntax::toLowerCaseIdentifier);
        LayoutBinder binder = new LayoutBinder(problems, names);
        Optional<NodeLayout> layout = binder.bind(fields);
        Optional<NodeLayout> controllers = binder.bindControllers(fields);
        name.ifPresent(datacenterName -> names.registerDatacenter(datacenterName, fields.place()));
        if (!fields.hasNoProblems()) {
            return Optional.empty();
        }
        Datacenter datacenter = new Datacenter(
                name.orElseThrow(), provider.orElseThrow(), region.orElseThrow(), layout.orElseThrow(), controllers);
        if (datacenter.layout() instanceof CountedNodes) {
            datacenter.nodes(cluster).forEach(node -> names.registerNode(node, fields.place()));
            datacenter.controllerNodes(cluster).forEach(node -> names.registerNode(node, fields.place()));
        }
        return Optional.of(datacenter);
    }

    private void indexByName(FieldReader fields) {
        fields.findRawText("name").ifPresent(name -> currentByName.putIfAbsent(name, fields));
    }

    private String requireCurrentName(String name) {
        if (!currentByName.containsKey(name)) {
            throw new IllegalArgumentException("The cluster has no datacenter " + Quoted.of(name)
                    + " that could be replaced: it has " + String.join(", ", currentByName.keySet()));
        }
        return name;
    }

    /** Supplies the values that a datacenter inherits for the keys that it omits. */
    private interface InheritedValues {
        Optional<SourceItem> find(String key);
    }
}

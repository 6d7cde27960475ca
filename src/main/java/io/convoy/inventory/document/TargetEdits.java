package io.convoy.inventory.document;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.Texts;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.targets.NewDatacenters;
import io.convoy.inventory.targets.TargetDoubts;
import io.convoy.inventory.targets.TargetField;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Changes single values of a cluster's target. See {@link TargetField} for how a cluster keeps them. */
public final class TargetEdits {

    private TargetEdits() {}

    /**
     * Sets values of a cluster's own entry.
     *
     * @param values the values by keys such as {@code region} or {@code region/DATACENTER}; an empty text removes the value
     */
    public static Cluster setValues(Cluster own, Map<String, String> values) {
        Map<String, String> labels = new TreeMap<>(own.labels());
        Map<String, String> stated = new TreeMap<>();
        // In sorted order, a value for all datacenters precedes those for single ones.
        new TreeMap<>(values).forEach((key, text) -> {
            String label = TargetField.LABEL_PREFIX + key;
            TargetField field = requireField(own, label, key);
            labels.keySet().removeIf(other -> other.equals(label) || other.startsWith(label + "/"));
            Texts.findNonBlank(text)
                    .ifPresent(value -> stated.put(label, refuseIfInvalid(own, () -> field.parse(value))));
        });
        labels.putAll(stated);
        return reviseSection(own.withLabels(labels), stated);
    }

    /** Removes the cluster's own target and its single values, so that only rules decide. */
    public static Cluster reset(Cluster own) {
        Map<String, String> labels = new TreeMap<>(own.labels());
        labels.keySet().removeIf(label -> TargetField.findByLabel(label).isPresent());
        return own.withSections(own.profile(), own.datacenters(), Optional.empty())
                .withLabels(labels);
    }

    /** Writes the single values that have changed since {@code before} into the cluster's {@code target} section, if it has one. */
    public static Cluster applyChangedLabels(Cluster before, Cluster after) {
        Map<String, String> changed = new TreeMap<>(after.labels());
        changed.entrySet()
                .removeIf(label -> TargetField.findByLabel(label.getKey()).isEmpty()
                        || label.getValue().equals(before.labels().get(label.getKey())));
        return reviseSection(after, changed);
    }

    private static Cluster reviseSection(Cluster cluster, Map<String, String> labels) {
        if (cluster.target().isEmpty() || labels.isEmpty()) {
            return cluster;
        }
        MigrationTarget target = cluster.target().get();
        return refuseIfInvalid(cluster, () -> {
            List<TargetDatacenter> revised = new ArrayList<>();
            for (TargetDatacenter planned : target.datacenters()) {
                Map<TargetField, String> values =
                        TargetField.readDatacenterValues(labels, cluster.findSourceOf(planned));
                if (hasDoubtfulRegion(cluster, cluster.findSourceOf(planned), planned.datacenter())) {
                    values.keySet().removeAll(Set.of(TargetField.PROVIDER, TargetField.REGION));
                }
                if (!TargetField.STAY.equals(values.get(TargetField.REGION))) {
                    revised.add(planned.resize(new NewDatacenters(cluster).revise(planned.datacenter(), values)));
                }
            }
            revised.addAll(createMissingSuccessors(cluster, target, labels));
            ObjectNode tree = ClusterTrees.toStatedTree(cluster.withSections(
                    cluster.profile(), cluster.datacenters(), Optional.of(target.withDatacenters(revised))));
            TargetField.readClusterValues(labels).forEach(tree.withObjectProperty("target")::put);
            return ClusterTrees.toCluster(tree);
        });
    }

    /** Creates successors for the datacenters that the section leaves out and for which a label now names a region. */
    private static List<TargetDatacenter> createMissingSuccessors(
            Cluster cluster, MigrationTarget target, Map<String, String> labels) {
        List<Datacenter> covered =
                target.datacenters().stream().map(cluster::findSourceOf).toList();
        NewDatacenters builder = new NewDatacenters(cluster);
        return cluster.datacenters().stream()
                .filter(source -> !covered.isEmpty() && !covered.contains(source))
                .filter(source -> !labels.getOrDefault(TargetField.REGION.labelFor(source.name()), TargetField.STAY)
                        .equals(TargetField.STAY))
                .filter(source ->
                        TargetField.readDatacenterValues(labels, source).containsKey(TargetField.REGION)
                                && !hasDoubtfulRegion(cluster, source, source))
                .map(source -> new TargetDatacenter(
                        builder.createSuccessor(source, TargetField.readDatacenterValues(cluster.labels(), source)),
                        Optional.of(source.name())))
                .toList();
    }

    private static boolean hasDoubtfulRegion(Cluster cluster, Datacenter source, Datacenter base) {
        return TargetDoubts.findRegionDoubt(cluster.labels(), source, base.provider(), (provider, region) -> false)
                .isPresent();
    }

    private static TargetField requireField(Cluster cluster, String label, String key) {
        return TargetField.findByLabel(label)
                .filter(field -> label.equals(field.label())
                        || cluster.findDatacenter(label.substring(label.indexOf('/') + 1))
                                .isPresent())
                .orElseThrow(() -> Refusal.invalidAt(
                        "/values",
                        Quoted.of(key) + " is not a value of this target: write one of "
                                + Arrays.stream(TargetField.values())
                                        .map(TargetField::word)
                                        .collect(Collectors.joining(", "))
                                + ", or add a current datacenter, as in region/"
                                + cluster.datacenters().get(0).name()));
    }

    private static <T> T refuseIfInvalid(Cluster cluster, Supplier<T> edit) {
        try {
            return edit.get();
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt("/target", "Cluster '" + cluster.name() + "': " + e.getMessage());
        }
    }
}

package io.convoy.inventory.store;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.importer.binding.SourceKind;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterNotes;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.targets.TargetField;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says what the {@code target-*} labels of an import do to the targets. */
record TargetLabelChanges(List<ResolvedCluster> imported, Map<ClusterName, ResolvedCluster> stored, SourceKind source) {

    /** Lists the labels that give a target a value that it did not have. */
    List<String> listEffects() {
        ClusterNotes notes = new ClusterNotes();
        for (ResolvedCluster cluster : imported) {
            Map<String, String> labels = cluster.own().labels();
            if (labels.keySet().stream().noneMatch(label -> label.startsWith(TargetField.LABEL_PREFIX))) {
                continue;
            }
            for (Datacenter current : cluster.own().datacenters()) {
                Map<TargetField, String> values = TargetField.readDatacenterValues(labels, current);
                TargetField.readClusterValues(labels)
                        .forEach((word, text) -> values.put(
                                TargetField.findByLabel(TargetField.LABEL_PREFIX + word)
                                        .orElseThrow(),
                                text));
                values.forEach((field, text) -> {
                    if (field.findText(labels, current).isPresent() && hasEffect(cluster, current, field, text)) {
                        notes.add(
                                cluster.name(),
                                "The label " + field.label() + " sets the target's "
                                        + field.word().replace('-', ' ')
                                        + (field == TargetField.ADDRESSES ? "" : " to " + Quoted.of(text)) + ".");
                    }
                });
            }
        }
        return notes.toLines();
    }

    private boolean hasEffect(ResolvedCluster cluster, Datacenter current, TargetField field, String text) {
        Optional<ResolvedCluster> before = Optional.ofNullable(stored.get(cluster.name()));
        String value = describe(cluster.effective(), current, field);
        // An inventory file's own section wins over its labels, whereas a table's cell also changes a stored section.
        boolean isOverridden = source == SourceKind.INVENTORY
                && (field.isPerDatacenter()
                        ? !cluster.own().newDatacenters().isEmpty()
                        : value.equals(describe(cluster.own(), current, field)));
        return !isOverridden
                && (!value.isEmpty() || text.equals(TargetField.STAY))
                && !value.equals(before.map(old -> describe(old.effective(), current, field))
                        .orElse(""));
    }

    private static String describe(Cluster cluster, Datacenter current, TargetField field) {
        return field.isPerDatacenter()
                ? cluster.findSuccessorOf(current.name())
                        .map(planned -> field.describe(cluster, planned.datacenter()))
                        .orElse("")
                : field.describe(cluster, current);
    }

    /** Lists the stored values that the file removes or replaces. The console and {@code convoy target} keep their edits in the same labels. */
    List<String> listConflicts() {
        ClusterNotes notes = new ClusterNotes();
        for (ResolvedCluster cluster : imported) {
            Cluster before = stored.getOrDefault(cluster.name(), cluster).own();
            if (before.labels().equals(cluster.own().labels())) {
                continue;
            }
            for (Datacenter current : before.datacenters()) {
                for (TargetField field : TargetField.values()) {
                    Optional<String> stated = field.findText(cluster.own().labels(), current);
                    field.findText(before.labels(), current)
                            .filter(old -> field.findProblem(old).isEmpty() && !stated.equals(Optional.of(old)))
                            .ifPresent(old -> notes.add(
                                    cluster.name(),
                                    "Conflict: the file " + (stated.isEmpty() ? "removes" : "replaces") + " the stored "
                                            + field.label() + " " + Quoted.of(old)
                                            + ". If that was set in Convoy and still holds, write it into the file."));
                }
            }
        }
        return notes.toLines();
    }
}

package io.convoy.web.console.targeting;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Plurals;
import io.convoy.common.base.Texts;
import io.convoy.inventory.document.FieldChange;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.store.ImportResult.ChangedCluster;
import io.convoy.inventory.store.ResolvedCluster;
import io.convoy.program.targeting.RuleReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What the rules give each cluster, for the list of rules and for a preview. */
record RuleOutcome(RuleReport report) {

    private static final int MAX_ROWS = 500;

    /** One cluster, with a line for each new datacenter. */
    record Row(String name, List<String> targets, String access, List<FieldChange> changes) {}

    /** Returns the first rows, with the changed clusters at the top. */
    public List<Row> rows() {
        Map<ClusterName, List<FieldChange>> changes =
                report.changed().stream().collect(Collectors.toMap(ChangedCluster::name, ChangedCluster::facts));
        return report.clusters().stream()
                .map(ResolvedCluster::effective)
                .sorted(Comparator.comparing(cluster -> !changes.containsKey(cluster.name())))
                .limit(MAX_ROWS)
                .map(cluster -> new Row(
                        cluster.name().value(),
                        cluster.target().stream()
                                .flatMap(target -> target.datacenters().stream())
                                .map(planned -> describe(planned.datacenter())
                                        + planned.diskSize()
                                                .map(size -> ", disks of " + size.toDiskString())
                                                .orElse("")
                                        + " (today "
                                        + Plurals.format(
                                                cluster.findSourceOf(planned).nodeCount(), "node") + ")")
                                .toList(),
                        cluster.access().map(RuleOutcome::describe).orElse(""),
                        changes.getOrDefault(cluster.name(), List.of())))
                .toList();
    }

    public int unlistedCount() {
        return Math.max(0, report.clusters().size() - MAX_ROWS);
    }

    private static String describe(Datacenter datacenter) {
        return "%s/%s, %d × %s in %s"
                .formatted(
                        datacenter.provider(),
                        datacenter.region(),
                        datacenter.nodeCount(),
                        Texts.findNonBlank(datacenter.nodeSizes().distinct().collect(Collectors.joining(" or ")))
                                .orElse("unknown type"),
                        Plurals.format(datacenter.racks().size(), "zone"));
    }

    private static String describe(Access access) {
        return access.kubernetes().map(Object::toString).orElse(Texts.abbreviateList(access.contactPoints(), 1))
                + access.credentials().map(login -> " with " + login).orElse("");
    }
}

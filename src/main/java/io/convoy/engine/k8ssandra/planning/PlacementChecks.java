package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Rack;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceDiff;
import io.convoy.engine.k8ssandra.model.SecretMask;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks the new racks, and names what the new resource inherits from the old site. This class performs no I/O. */
final class PlacementChecks {

    private static final String TEMPLATE = "the template of target.access.kubernetes";
    private static final Pattern SITE_SPECIFIC_PATHS = Pattern.compile(
            "\\b(annotations|commonAnnotations|nodeAffinityLabels|nodeSelector|affinity|zone|tolerations"
                    + "|podPriorityClassName|priorityClassName|allocate_tokens_for_keyspace)\\b");

    private final KubernetesMigration migration;
    private final K8ssandraCluster source;
    private final List<Finding> findings = new ArrayList<>();

    private PlacementChecks(KubernetesMigration migration) {
        this.migration = migration;
        this.source = migration.sourceCluster().orElseThrow();
    }

    static List<Finding> findProblems(KubernetesMigration migration, K8ssandraCluster target) {
        PlacementChecks checks = new PlacementChecks(migration);
        for (TargetDatacenter planned : migration.targetDatacenters()) {
            target.findDatacenter(planned.datacenter().name()).ifPresent(datacenter -> {
                checks.checkRackSizes(planned.datacenter(), datacenter);
                checks.checkZones(planned, datacenter);
            });
        }
        checks.checkInheritedSettings(target);
        return List.copyOf(checks.findings);
    }

    private void checkRackSizes(Datacenter planned, K8ssandraDatacenter datacenter) {
        Map<String, Integer> wanted = new LinkedHashMap<>();
        planned.nodes(migration.cluster().name()).forEach(node -> wanted.merge(node.rack(), 1, Integer::sum));
        if (!wanted.equals(datacenter.podsPerRack())) {
            findings.add(
                    new Finding(
                            Severity.BLOCKER,
                            "datacenter " + planned.name(),
                            "The inventory has the racks " + wanted + ", but cass-operator would build "
                                    + datacenter.podsPerRack() + ".",
                            "Give all racks the same size, or the first ones one node more. A template must list the same racks, and remove any others with spec.cassandra.racks: null."));
        }
    }

    private void checkZones(TargetDatacenter planned, K8ssandraDatacenter datacenter) {
        String name = datacenter.cassandraName();
        K8ssandraDatacenter old =
                planned.replaces().flatMap(source::findDatacenter).orElseThrow();
        boolean hasNewRack =
                !old.podsPerRack().keySet().containsAll(planned.datacenter().racks());
        String remedy = "List the racks with their nodeAffinityLabels under spec.cassandra.datacenters." + name
                + ".racks in " + TEMPLATE + ".";
        if (old.racks().stream().anyMatch(Rack::isPinned)
                && !hasRacksInTemplate(name)
                && (hasNewRack || isInOtherRegion(planned))) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    "datacenter " + name,
                    "The racks of " + old.cassandraName() + " are tied to zones or nodes. "
                            + (hasNewRack
                                    ? "Racks with other names would not be, so all replicas of a row could run in one zone."
                                    : "The new racks would stay tied to the old region."),
                    remedy));
        } else if (datacenter.racks().size() > 1 && !datacenter.racks().stream().allMatch(Rack::isPinned)) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "racks",
                    "The racks of " + name + " are not tied to zones, so all replicas of a row may run in one.",
                    remedy));
        }
    }

    /** A template with a list of datacenters replaces the generated ones, with their racks. */
    private boolean hasRacksInTemplate(String datacenter) {
        Resource cassandra = migration.template().childAt("spec", "cassandra");
        return cassandra.hasValueAt("datacenters", datacenter, "racks")
                || !cassandra.listAt("datacenters").isEmpty();
    }

    private boolean isInOtherRegion(TargetDatacenter planned) {
        return migration.cluster().datacenters().stream()
                .filter(old -> planned.replaces().equals(Optional.of(old.name())))
                .anyMatch(old -> !old.region().equals(planned.datacenter().region())
                        || !old.provider().equals(planned.datacenter().provider()));
    }

    private void checkInheritedSettings(K8ssandraCluster target) {
        List<String> inherited = ResourceDiff.listUnchanged(
                SecretMask.mask(source.resource().childAt("spec")),
                SecretMask.mask(target.resource().childAt("spec")),
                SITE_SPECIFIC_PATHS);
        if (!inherited.isEmpty()) {
            findings.add(
                    new Finding(
                            Severity.WARNING,
                            "inherited settings",
                            "The new resource keeps these settings of the old site: " + String.join("; ", inherited)
                                    + ".",
                            "Change those that do not fit in " + TEMPLATE
                                    + ", such as a host name that both sides would claim. Convoy copies nothing that they refer to."));
        }
    }
}

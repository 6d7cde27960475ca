package io.convoy.engine.cassandra.repair;

import io.convoy.inventory.model.Datacenter;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.plan.model.StepTrait;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Chooses the datacenters of the repair after a move. One that stays is left out by default: the move has not read it, so
 * it may hold deleted rows that a repair would copy to the new nodes.
 */
final class RepairScope {

    private static final String LABEL = "repair-datacenters";
    private static final String ALL = "all";

    private RepairScope() {}

    /** Returns the datacenters to which a repair that starts now is limited, or empty if it covers all. */
    static Optional<List<String>> findLimit(MovedCluster cluster) {
        return Optional.of(listFilledDatacenters(cluster))
                .filter(filled -> !filled.isEmpty()
                        && !ALL.equals(cluster.after().labels().get(LABEL)));
    }

    /** Explains the choice and its risk, if a datacenter has stayed. The last sentence has no full stop. */
    static Optional<String> describeChoice(MovedCluster cluster) {
        List<String> filled = listFilledDatacenters(cluster);
        String staying = cluster.after().datacenters().stream()
                .map(Datacenter::name)
                .filter(name -> !filled.contains(name))
                .collect(Collectors.joining(", "));
        return filled.isEmpty() || staying.isEmpty()
                ? Optional.empty()
                : Optional.of("It includes " + staying + " only if the cluster has the label " + LABEL + ": " + ALL
                        + " when it starts. Warning: rows whose deletion " + staying
                        + " has missed can then come back in " + String.join(", ", filled));
    }

    private static List<String> listFilledDatacenters(MovedCluster cluster) {
        return cluster.plan().outline().stream(StepTrait.Rebuilds.class)
                .map(StepTrait.Rebuilds::datacenter)
                .distinct()
                .toList();
    }
}

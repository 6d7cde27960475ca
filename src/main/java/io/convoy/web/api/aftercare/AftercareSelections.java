package io.convoy.web.api.aftercare;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.model.Cluster;
import io.convoy.program.aftercare.AftercareService;
import io.convoy.program.aftercare.AftercareState;
import io.convoy.program.aftercare.ClusterAftercare;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.MissingPermissionException;
import io.convoy.web.api.inventory.VisibleClusters;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Starts or confirms one item for a selection of clusters. Each cluster has its own permission, transaction and audit entry. */
@ApplicationScoped
public class AftercareSelections {

    private final AftercareService aftercare;
    private final CallerAftercareCommands commands;
    private final VisibleClusters clusters;
    private final CallerIdentity caller;

    AftercareSelections(
            AftercareService aftercare,
            CallerAftercareCommands commands,
            VisibleClusters clusters,
            CallerIdentity caller) {
        this.aftercare = aftercare;
        this.commands = commands;
        this.clusters = clusters;
        this.caller = caller;
    }

    /** The item's state in one selected cluster, and the reason if the action was refused there. */
    public record AftercareResult(String cluster, AftercareState state, Optional<String> refusal) {}

    /** The results of the selected clusters in which the item was open. */
    public record AftercareResults(List<AftercareResult> items) {}

    public AftercareResults start(@Nullable String select, String item) {
        return apply(
                listOpen(select, item, Permission.MOVE_START),
                item,
                cluster -> aftercare.start(cluster, item, caller.actor()));
    }

    public AftercareResults confirm(@Nullable String select, String item, @Nullable String evidence) {
        String text = AftercareService.requireEvidence(evidence);
        return apply(
                listOpen(select, item, Permission.GATE_ANSWER), item, cluster -> commands.confirm(cluster, item, text));
    }

    /** Lists the selected clusters that have the item open, and for which the caller has the permission. */
    public List<ClusterAftercare> listOpen(@Nullable String select, String item, Permission permission) {
        if (select == null || select.replace(';', ' ').isBlank()) {
            throw Refusal.invalidAt("/select", "Select the clusters, as in wave=pilots. For all of them, write name=*");
        }
        Set<ClusterName> selected = clusters.selectClusters(select, permission).stream()
                .map(Cluster::name)
                .collect(Collectors.toSet());
        return aftercare.listClusters().stream()
                .filter(cluster -> selected.contains(cluster.cluster())
                        && cluster.findItem(item)
                                .filter(found -> !found.state().isSettled())
                                .isPresent())
                .toList();
    }

    private static AftercareResults apply(
            List<ClusterAftercare> open, String item, Function<ClusterName, ClusterAftercare> action) {
        List<AftercareResult> results = new ArrayList<>();
        for (ClusterAftercare cluster : open) {
            try {
                results.add(toResult(action.apply(cluster.cluster()), item, Optional.empty()));
            } catch (Refusal | MissingPermissionException e) {
                results.add(toResult(cluster, item, Optional.of(String.valueOf(e.getMessage()))));
            }
        }
        return new AftercareResults(results);
    }

    private static AftercareResult toResult(ClusterAftercare cluster, String item, Optional<String> refusal) {
        return new AftercareResult(
                cluster.cluster().value(), cluster.findItem(item).orElseThrow().state(), refusal);
    }
}

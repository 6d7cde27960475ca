package io.convoy.web.api.inventory;

import io.convoy.common.base.ClusterName;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.discovery.ImportCredentialsCheck;
import io.convoy.inventory.importer.binding.ImportSources;
import io.convoy.inventory.store.ImportResult;
import io.convoy.inventory.store.InventoryImporter;
import io.convoy.inventory.store.RemovalPolicy;
import io.convoy.inventory.store.WriteRequest;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.web.api.http.CallerIdentity;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.Set;

/**
 * Imports inventory files, which describe the fleet's clusters, on behalf of the caller of the API or the web console.
 */
@ApplicationScoped
public class CallerImports {

    private final InventoryImporter importer;
    private final ImportCredentialsCheck credentialsCheck;
    private final PlanService plans;
    private final CallerIdentity caller;

    CallerImports(
            InventoryImporter importer,
            ImportCredentialsCheck credentialsCheck,
            PlanService plans,
            CallerIdentity caller) {
        this.importer = importer;
        this.credentialsCheck = credentialsCheck;
        this.plans = plans;
        this.caller = caller;
    }

    public ImportResult previewImport(ImportSources sources, Optional<String> fleet, RemovalPolicy removal) {
        return importer.importFleet(sources, fleet, removal, createRequest(true));
    }

    public ImportResult runImport(ImportSources sources, Optional<String> fleet, RemovalPolicy removal) {
        return importer.importFleet(sources, fleet, removal, createRequest(false));
    }

    /** Returns the conditions under which the caller may change the inventory, by whatever means. */
    public WriteRequest createRequest(boolean dryRun) {
        boolean isAdministrator = caller.grants().allows(Permission.INVENTORY_DISCOVER, FleetLocation.FLEET);
        return new WriteRequest(caller.actor(), isAdministrator, dryRun, (written, rules) -> {
            Set<ClusterName> planned = plans.findPlannedClusters();
            return credentialsCheck.requireAllowedDestinations(
                    written,
                    rules,
                    isAdministrator,
                    cluster -> planned.contains(cluster)
                            && !plans.listApprovals(cluster).isEmpty());
        });
    }
}

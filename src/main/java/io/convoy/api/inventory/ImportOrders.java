package io.convoy.api.inventory;

import io.convoy.api.http.CallerIdentity;
import io.convoy.base.ClusterName;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.inventory.binding.Sources;
import io.convoy.inventory.discovery.ImportedLogins;
import io.convoy.inventory.store.InventoryImport;
import io.convoy.inventory.store.InventoryImports;
import io.convoy.inventory.store.Removal;
import io.convoy.plan.review.Plans;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.Set;

/** Runs inventory imports on behalf of the caller, for the API and the console. */
@ApplicationScoped
public class ImportOrders {

    private final InventoryImports imports;
    private final ImportedLogins logins;
    private final Plans plans;
    private final CallerIdentity caller;

    ImportOrders(InventoryImports imports, ImportedLogins logins, Plans plans, CallerIdentity caller) {
        this.imports = imports;
        this.logins = logins;
        this.plans = plans;
        this.caller = caller;
    }

    public InventoryImport preview(Sources sources, Optional<String> fleet, Removal removal) {
        checkLogins(sources, fleet);
        return imports.preview(sources, fleet, removal);
    }

    public InventoryImport run(Sources sources, Optional<String> fleet, Removal removal) {
        checkLogins(sources, fleet);
        return imports.run(caller.actor(), sources, fleet, removal);
    }

    private void checkLogins(Sources sources, Optional<String> fleet) {
        if (!caller.grants().allows(Permission.INVENTORY_DISCOVER, FleetLocation.FLEET)) {
            Set<ClusterName> planned = plans.planned();
            logins.check(
                    imports.read(sources, fleet),
                    cluster -> planned.contains(cluster)
                            && !plans.approvals(cluster).isEmpty());
        }
    }
}

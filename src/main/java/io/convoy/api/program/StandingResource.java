package io.convoy.api.program;

import io.convoy.api.http.CallerRights;
import io.convoy.api.http.Needs;
import io.convoy.base.ClusterName;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.wave.people.HoldService;
import io.convoy.wave.people.ProgramProgress;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Serves the state of a cluster's window and the holds that pause the cluster. */
@Path("/api/v1/clusters/{name}/standing")
@Blocking
class StandingResource {

    private final ProgramProgress progress;
    private final HoldService holds;
    private final InventoryStore inventory;
    private final CallerRights rights;

    StandingResource(ProgramProgress progress, HoldService holds, InventoryStore inventory, CallerRights rights) {
        this.progress = progress;
        this.holds = holds;
        this.inventory = inventory;
        this.rights = rights;
    }

    @GET
    @Needs(Permission.FLEET_READ)
    @Operation(summary = "Whether the cluster's window is open, when that changes, and which holds stop it")
    public Standing standing(@PathParam("name") ClusterName name) {
        inventory.get(name);
        return new Standing(
                progress.currentWindow(name),
                holds.listActive(name).stream().map(this::view).toList());
    }

    private HoldView view(HoldService.ActiveHold standing) {
        HoldView view = HoldView.of(standing);
        return HoldsResource.isVisible(standing.hold().scope(), rights) ? view : Discretion.discreet(view);
    }
}

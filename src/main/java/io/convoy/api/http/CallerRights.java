package io.convoy.api.http;

import io.convoy.base.ClusterName;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.program.decide.WithholdReason;
import jakarta.enterprise.context.RequestScoped;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks the caller's permissions for individual clusters, for responses that cover several clusters. */
@RequestScoped
public class CallerRights {

    /** The text that replaces a reason which the caller may not read. */
    public static final String KEPT = "It waits for something that you have no permission to see";

    private final CallerIdentity caller;
    private final ClusterPlaces places;
    private @Nullable Map<ClusterName, FleetLocation> known;

    CallerRights(CallerIdentity caller, ClusterPlaces places) {
        this.caller = caller;
        this.places = places;
    }

    /** Returns whether the caller may read the whole fleet, so that nothing needs to be redacted. */
    public boolean seeAll() {
        return caller.grants().allows(Permission.FLEET_READ, FleetLocation.FLEET);
    }

    /** Returns the reason, or {@link #REDACTED_REASON} if it may mention clusters that the caller cannot see. */
    public String told(String reason) {
        return WithholdReason.revealsOtherClusters(reason) && !seeAll() ? KEPT : reason;
    }

    public boolean see(ClusterName cluster) {
        return allow(Permission.FLEET_READ, cluster);
    }

    /** Returns whether the caller has a role for the wave itself, even while the wave has no clusters. */
    public boolean seeWave(String name) {
        return caller.grants().allows(Permission.FLEET_READ, FleetLocation.inScope("wave:" + name));
    }

    public boolean allow(Permission permission, ClusterName cluster) {
        return caller.grants().allows(permission, FleetLocation.FLEET)
                || caller.grants().allows(permission, known().getOrDefault(cluster, FleetLocation.FLEET));
    }

    private Map<ClusterName, FleetLocation> known() {
        Map<ClusterName, FleetLocation> read = known == null ? places.all() : known;
        known = read;
        return read;
    }
}

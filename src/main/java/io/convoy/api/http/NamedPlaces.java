package io.convoy.api.http;

import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.base.RunId;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.identity.roles.Grants;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.program.decide.HoldScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.UriInfo;
import java.util.Optional;

/**
 * Resolves the authorization scopes of the cluster, run, wave or hold that a request's path names. A cluster or run
 * that the caller may not see is rejected as if it did not exist.
 */
@ApplicationScoped
class NamedPlaces {

    private static final String WAVE = "wave:";
    private static final String CLUSTER = "cluster:";

    private final ClusterPlaces clusters;
    private final RunService runs;

    NamedPlaces(ClusterPlaces clusters, RunService runs) {
        this.clusters = clusters;
        this.runs = runs;
    }

    FleetLocation of(UriInfo uri, Grants grants) {
        MultivaluedMap<String, String> names = uri.getPathParameters();
        String collection = uri.getPath().replaceFirst("^/(api/v1|ui)/", "").replaceFirst("/.*", "");
        if (names.isEmpty()) {
            return FleetLocation.FLEET;
        }
        return switch (collection) {
            case "clusters" -> cluster(names.getFirst("name"), grants);
            case "runs" -> run(RunId.parse(names.getFirst("id")), grants);
            case "waves" -> FleetLocation.inScope(WAVE + names.getFirst("name"));
            case "holds" -> held(HoldScope.parse(names.getFirst("scope")).value(), grants);
            default -> FleetLocation.FLEET;
        };
    }

    private FleetLocation cluster(String text, Grants grants) {
        Optional<ClusterName> name =
                Optional.of(text).filter(ClusterName::isValid).map(ClusterName::new);
        FleetLocation place = name.flatMap(clusters::of).orElse(FleetLocation.FLEET);
        if (!grants.canSee(place)) {
            throw InventoryStore.clusterNotFound(text);
        }
        return place;
    }

    private FleetLocation run(RunId id, Grants grants) {
        FleetLocation place = runs.find(id).map(Run::cluster).flatMap(clusters::of).orElse(FleetLocation.FLEET);
        if (!grants.canSee(place)) {
            throw Refusal.notFound("There is no run " + id);
        }
        return place;
    }

    private FleetLocation held(String scope, Grants grants) {
        if (scope.startsWith(CLUSTER)) {
            return cluster(scope.substring(CLUSTER.length()), grants);
        }
        return scope.startsWith(WAVE) ? FleetLocation.inScope(scope) : FleetLocation.FLEET;
    }
}

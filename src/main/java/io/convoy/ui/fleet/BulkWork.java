package io.convoy.ui.fleet;

import static java.util.stream.Collectors.toMap;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.program.decide.HoldScope;
import io.convoy.wave.people.ClusterSkipService;
import io.convoy.wave.people.HoldService;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Executes a previewed bulk action. A cluster that is rejected does not stop the others. */
@Singleton
class BulkWork {

    private final HoldService holds;
    private final ClusterSkipService choices;
    private final WavePlaces places;
    private final PlanRounds plans;

    BulkWork(HoldService holds, ClusterSkipService choices, WavePlaces places, PlanRounds plans) {
        this.holds = holds;
        this.choices = choices;
        this.places = places;
        this.plans = plans;
    }

    BulkResult perform(BulkPreview preview, String why, Actor by) {
        List<ClusterName> clusters = preview.possible();
        return switch (preview.order().action()) {
            case PLAN -> plans.make(clusters, by);
            case HOLD -> each(clusters, name -> holds.setHold(scope(name), why, Optional.empty(), false, by));
            case RELEASE -> each(clusters, name -> holds.removeHold(scope(name), by));
            case SKIP -> each(clusters, name -> choices.skipCluster(name, why, by));
            case WAVE -> {
                places.put(clusters, preview.order().wave(), why, by);
                yield each(clusters, name -> {});
            }
        };
    }

    private static HoldScope scope(ClusterName cluster) {
        return HoldScope.parse("cluster:" + cluster);
    }

    private static BulkResult each(List<ClusterName> clusters, Consumer<ClusterName> work) {
        return new BulkResult(
                clusters,
                clusters.stream()
                        .collect(toMap(name -> name, name -> BulkResult.attempt(name, () -> work.accept(name)))));
    }
}

package io.convoy.ui.fleet;

import static java.util.stream.Collectors.toMap;

import io.convoy.api.http.CallerRights;
import io.convoy.api.inventory.ClusterSummary;
import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.program.decide.Hold;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.WaveState;
import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.admission.WaveReports.ClusterReport;
import io.convoy.wave.admission.WaveReports.WaveReport;
import io.convoy.wave.people.HoldService;
import jakarta.inject.Singleton;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Determines what a bulk action would do to each selected cluster. */
@Singleton
class BulkPreviews {

    private final WaveReports waves;
    private final HoldService holds;
    private final WavePlaces places;
    private final CallerRights rights;

    BulkPreviews(WaveReports waves, HoldService holds, WavePlaces places, CallerRights rights) {
        this.waves = waves;
        this.holds = holds;
        this.places = places;
        this.rights = rights;
    }

    BulkPreview of(BulkOrder order, List<ClusterSummary> clusters) {
        List<WaveReport> reports = waves.listReports();
        Map<ClusterName, Phase> phases = reports.stream()
                .flatMap(wave -> wave.clusters().stream())
                .collect(toMap(ClusterReport::cluster, ClusterReport::progress));
        List<Hold> standing =
                holds.listActive().stream().map(HoldService.ActiveHold::hold).toList();
        Verdicts verdicts = new Verdicts(order, stateOf(order, reports));
        Map<ClusterName, Verdict> found = new LinkedHashMap<>();
        for (ClusterSummary cluster : clusters) {
            ClusterName name = new ClusterName(cluster.name());
            Candidate one = new Candidate(cluster, Optional.ofNullable(phases.get(name)), standing);
            found.put(name, permitted(order.action().permission(), name).orElseGet(() -> verdicts.of(one)));
        }
        BulkPreview preview = new BulkPreview(order, found);
        return order.action() == BulkAction.WAVE ? asTheProgramAdmits(preview) : preview;
    }

    private static WaveState stateOf(BulkOrder order, List<WaveReport> waves) {
        if (order.action() != BulkAction.WAVE) {
            return WaveState.PLANNED;
        }
        return waves.stream()
                .filter(wave -> wave.name().equals(order.wave()))
                .map(WaveReport::state)
                .findFirst()
                .orElseThrow(() -> Refusal.notFound("The program has no wave '" + order.wave() + "'"));
    }

    private Optional<Verdict> permitted(Permission permission, ClusterName cluster) {
        return rights.allow(permission, cluster)
                ? Optional.empty()
                : Optional.of(Verdict.not("You have no role that allows " + permission + " for it"));
    }

    private BulkPreview asTheProgramAdmits(BulkPreview preview) {
        Map<ClusterName, Verdict> verdicts = new LinkedHashMap<>(preview.verdicts());
        places.objections(preview.possible(), preview.order().wave())
                .forEach((cluster, objection) -> verdicts.put(cluster, Verdict.not(objection)));
        return new BulkPreview(preview.order(), verdicts);
    }
}

package io.convoy.api.program;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.identity.FourEyes;
import io.convoy.base.ClusterName;
import io.convoy.program.decide.Phase;
import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.admission.WaveReports.ClusterReport;
import io.convoy.wave.admission.Waves;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/**
 * Starts, pauses, resumes and aborts waves on behalf of the caller, for the API and the console. It enforces the
 * four-eyes rule.
 */
@ApplicationScoped
public class WaveOrders {

    private final Waves waves;
    private final WaveReports reports;
    private final CallerIdentity caller;
    private final FourEyes fourEyes;

    WaveOrders(Waves waves, WaveReports reports, CallerIdentity caller, FourEyes fourEyes) {
        this.waves = waves;
        this.reports = reports;
        this.caller = caller;
        this.fourEyes = fourEyes;
    }

    public void start(String wave) {
        fourEyes.beforeStart(() -> clustersToStart(wave));
        waves.start(wave, caller.actor());
    }

    public void pause(String wave) {
        waves.pause(wave, caller.actor());
    }

    public void resume(String wave) {
        fourEyes.beforeStart(() -> clustersToStart(wave));
        waves.resume(wave, caller.actor());
    }

    public void abort(String wave) {
        waves.abort(wave, caller.actor());
    }

    private List<ClusterName> clustersToStart(String wave) {
        return reports.all().stream()
                .filter(report -> report.name().equals(wave))
                .flatMap(report -> report.clusters().stream())
                .filter(report -> report.progress() == Phase.NOT_STARTED)
                .map(ClusterReport::cluster)
                .toList();
    }
}

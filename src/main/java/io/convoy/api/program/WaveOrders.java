package io.convoy.api.program;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.identity.FourEyes;
import io.convoy.base.ClusterName;
import io.convoy.program.decide.Phase;
import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.admission.WaveReports.ClusterReport;
import io.convoy.wave.admission.WaveService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/**
 * Starts, pauses, resumes and aborts waves on behalf of the caller, for the API and the console. It enforces the
 * four-eyes rule.
 */
@ApplicationScoped
public class WaveOrders {

    private final WaveService waves;
    private final WaveReports reports;
    private final CallerIdentity caller;
    private final FourEyes fourEyes;

    WaveOrders(WaveService waves, WaveReports reports, CallerIdentity caller, FourEyes fourEyes) {
        this.waves = waves;
        this.reports = reports;
        this.caller = caller;
        this.fourEyes = fourEyes;
    }

    public void start(String wave) {
        fourEyes.beforeStart(() -> clustersToStart(wave));
        waves.startWave(wave, caller.actor());
    }

    public void pause(String wave) {
        waves.pauseWave(wave, caller.actor());
    }

    public void resume(String wave) {
        fourEyes.beforeStart(() -> clustersToStart(wave));
        waves.resumeWave(wave, caller.actor());
    }

    public void abort(String wave) {
        waves.abortWave(wave, caller.actor());
    }

    private List<ClusterName> clustersToStart(String wave) {
        return reports.listReports().stream()
                .filter(report -> report.name().equals(wave))
                .flatMap(report -> report.clusters().stream())
                .filter(report -> report.progress() == Phase.NOT_STARTED)
                .map(ClusterReport::cluster)
                .toList();
    }
}

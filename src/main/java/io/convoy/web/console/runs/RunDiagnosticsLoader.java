package io.convoy.web.console.runs;

import io.convoy.migration.execution.latency.LatencyStore;
import io.convoy.migration.execution.latency.LatencyStore.LatencySample;
import io.convoy.migration.execution.notes.CopyHistory;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunLog;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.scheduling.triage.Triage;
import io.convoy.reporting.chart.CopyRateChart;
import io.convoy.web.api.http.CallerPermissions;
import io.convoy.web.api.runs.TriageLoader;
import io.quarkus.qute.RawString;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Loads the parts of a run's page with which the person on call judges the run. */
@ApplicationScoped
class RunDiagnosticsLoader {

    private static final int SHORT_LOG_LINES = 50;
    private static final int LONG_LOG_LINES = 5_000;

    private final TriageLoader triage;
    private final LatencyStore latencies;
    private final NoteStore notes;
    private final RunLog log;
    private final CallerPermissions permissions;

    RunDiagnosticsLoader(
            TriageLoader triage, LatencyStore latencies, NoteStore notes, RunLog log, CallerPermissions permissions) {
        this.permissions = permissions;
        this.triage = triage;
        this.latencies = latencies;
        this.notes = notes;
        this.log = log;
    }

    /** The two plots have the same time axis. The log has the newest line first. */
    record RunDiagnostics(
            @Nullable Triage triage,
            @Nullable CopyRateView copy,
            @Nullable ClientLatencyView clients,
            List<RunLog.NumberedLine> log) {

        public boolean isLogCut() {
            return log.size() == SHORT_LOG_LINES;
        }
    }

    /** The latest copy rate, and the plot. */
    record CopyRateView(Instant at, String rate, RawString chart) {

        static CopyRateView of(CopyHistory history, Span span, ZoneId zone) {
            CopyHistory.CopyPeriod latest =
                    history.periods().get(history.periods().size() - 1);
            return new CopyRateView(
                    latest.until(),
                    history.formatRate(latest.perSecond()),
                    new RawString(CopyRateChart.render(history, span, zone)));
        }
    }

    @Transactional
    RunDiagnostics load(Run run, ZoneId zone, boolean hasLongLog) {
        List<LatencySample> samples = latencies.listSamples(run.id(), ClientLatencyView.MAX_SAMPLES);
        Optional<CopyHistory> copy = CopyHistory.find(notes.open(run.id()))
                .filter(history -> !history.periods().isEmpty());
        List<Instant> times = Stream.concat(
                        samples.stream().map(LatencySample::at),
                        copy.stream()
                                .flatMap(history ->
                                        Stream.of(history.periods().get(0).from(), history.at())))
                .sorted()
                .toList();
        Optional<Span> span = times.stream()
                .findFirst()
                .map(first -> new Span(first, times.get(times.size() - 1).plusSeconds(60)));
        return new RunDiagnostics(
                triage.load(run).orElse(null),
                copy.map(history -> CopyRateView.of(history, span.orElseThrow(), zone))
                        .orElse(null),
                span.flatMap(shown -> ClientLatencyView.of(samples, shown, zone))
                        .orElse(null),
                log.listLatestLines(run.id(), hasLongLog ? LONG_LOG_LINES : SHORT_LOG_LINES).stream()
                        .map(line -> line.redact(permissions::redactReason))
                        .toList());
    }
}

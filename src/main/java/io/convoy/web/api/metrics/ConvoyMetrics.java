package io.convoy.web.api.metrics;

import io.convoy.common.database.UnreadableRowRegistry;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.scheduler.RunStatistics;
import io.convoy.migration.webhook.subscriptions.SubscriberReport;
import io.convoy.migration.webhook.subscriptions.Subscribers;
import io.convoy.program.rules.admission.LimitUse;
import io.convoy.program.scheduling.service.HoldService;
import io.convoy.program.scheduling.service.ProgramProgress;
import io.convoy.program.scheduling.triage.RunSignalsReader;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Registers Convoy's own metrics. Every instance reports the values for all instances that share its database.
 *
 * <p>A run is one execution of a cluster's migration plan. Workers poll each run repeatedly; the metric {@code
 * convoy.polls} counts these polls. A hold is a pause of migrations that an operator or an outside system has set.
 */
@Singleton
class ConvoyMetrics implements MeterBinder {

    private static final List<String> ATTEMPT_RESULTS = List.of("OPEN", "DONE", "FAILED");

    private final RunStatistics runs;
    private final Subscribers subscribers;
    private final HoldService holds;
    private final ProgramProgress progress;
    private final RunSignalsReader signals;
    private final UnreadableRowRegistry unreadableRows;
    private final CachedReading<MetricsSnapshot> cachedSnapshot = new CachedReading<>(this::readSnapshot);

    ConvoyMetrics(
            RunStatistics runs,
            Subscribers subscribers,
            HoldService holds,
            ProgramProgress progress,
            RunSignalsReader signals,
            UnreadableRowRegistry unreadableRows) {
        this.signals = signals;
        this.runs = runs;
        this.subscribers = subscribers;
        this.holds = holds;
        this.progress = progress;
        this.unreadableRows = unreadableRows;
    }

    /**
     * All values that the metrics need from the database. They are read together, so that an unavailable database
     * causes only one timeout.
     *
     * @param runs the statistics of the migration runs, by metric name and label value (a run state or an attempt
     *     result); the label value is empty for a metric without labels
     * @param holds the number of active holds (pauses of migrations)
     * @param limitsReached the number of limits on concurrent migrations that are fully used
     * @param unreadable the number of database rows that cannot be parsed
     */
    private record MetricsSnapshot(
            RunStatistics.Figures runs,
            List<SubscriberReport> webhooks,
            long holds,
            long limitsReached,
            int unreadable,
            Map<Concern, Long> conditions) {}

    private MetricsSnapshot readSnapshot() {
        return new MetricsSnapshot(
                runs.now(),
                subscribers.listReports(),
                holds.countActive(),
                progress.listLimitUsage().stream().filter(LimitUse::isReached).count(),
                unreadableRows.listUnreadableRows().size(),
                signals.countReportedConditions());
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (String state : RunState.listWords()) {
            createGauge("convoy.runs", "Runs in this state", snapshot -> snapshot.runs()
                            .of("runs", state))
                    .tag("state", state.toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        for (String result : ATTEMPT_RESULTS) {
            createGauge("convoy.attempts", "Attempts at steps with this result", snapshot -> snapshot.runs()
                            .of("attempts", result))
                    .tag("result", result.toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        for (Concern concern : Concern.values()) {
            createGauge(
                            "convoy.conditions",
                            "Conditions that steps, watchers and the network check report",
                            snapshot -> snapshot.conditions().getOrDefault(concern, 0L))
                    .tag("concern", concern.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        // Dashboards written for 0.2.0 use the second name.
        for (String name : List.of("convoy.polls", "convoy.looks")) {
            FunctionCounter.builder(
                            name,
                            cachedSnapshot,
                            cached -> cached.extractMetric(
                                    snapshot -> snapshot.runs().of("polls", "")))
                    .description("Polls of runs")
                    .register(registry);
        }
        createGauge("convoy.lateness", "How long the most overdue run has been due", snapshot -> snapshot.runs()
                        .of("lateness", ""))
                .baseUnit("seconds")
                .register(registry);
        createGauge("convoy.holds", "Active holds", MetricsSnapshot::holds).register(registry);
        createGauge(
                        "convoy.limits.reached",
                        "Limits under which nothing more can start",
                        MetricsSnapshot::limitsReached)
                .register(registry);
        createGauge(
                        "convoy.unreadable",
                        "Database rows that cannot be read and are skipped",
                        MetricsSnapshot::unreadable)
                .register(registry);
        registerWebhookGauges(registry);
    }

    private void registerWebhookGauges(MeterRegistry registry) {
        createGauge(
                        "convoy.webhooks.waiting",
                        "Events that have not been delivered to subscribers yet",
                        snapshot -> snapshot.webhooks().stream()
                                .mapToLong(SubscriberReport::backlog)
                                .sum())
                .register(registry);
        createGauge(
                        "convoy.webhooks.failing",
                        "Subscribers whose last delivery failed",
                        snapshot -> snapshot.webhooks().stream()
                                .filter(report -> report.attempts() > 0)
                                .count())
                .register(registry);
    }

    private Gauge.Builder<?> createGauge(String name, String description, ToDoubleFunction<MetricsSnapshot> value) {
        return Gauge.builder(name, () -> cachedSnapshot.extractMetric(value)).description(description);
    }
}

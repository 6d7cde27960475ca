package io.convoy.api.metrics;

import io.convoy.api.inventory.RunStates;
import io.convoy.audit.UnreadableRowRegistry;
import io.convoy.execution.scheduler.RunStatistics;
import io.convoy.hooks.subscriptions.SubscriberReport;
import io.convoy.hooks.subscriptions.Subscribers;
import io.convoy.program.decide.LimitUse;
import io.convoy.wave.people.HoldService;
import io.convoy.wave.people.ProgramProgress;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Registers Convoy's own metrics. Every instance reports the values for all instances that share its database. */
@Singleton
class ConvoyMetrics implements MeterBinder {

    private static final List<String> RESULTS = List.of("OPEN", "DONE", "FAILED");

    private final RunStatistics runs;
    private final Subscribers subscribers;
    private final HoldService holds;
    private final ProgramProgress progress;
    private final UnreadableRowRegistry setAside;
    private final Lately<Reading> lately = new Lately<>(this::read);

    ConvoyMetrics(
            RunStatistics runs, Subscribers subscribers, HoldService holds, ProgramProgress progress, UnreadableRowRegistry setAside) {
        this.runs = runs;
        this.subscribers = subscribers;
        this.holds = holds;
        this.progress = progress;
        this.setAside = setAside;
    }

    /**
     * All values that the metrics need from the database. They are read together, so that an unavailable database
     * causes only one timeout.
     */
    private record Reading(
            RunStatistics.Figures runs,
            List<SubscriberReport> webhooks,
            long holds,
            long limitsReached,
            int unreadable) {}

    private Reading read() {
        return new Reading(
                runs.now(),
                subscribers.listReports(),
                holds.countActive(),
                progress.listLimitUsage().stream().filter(LimitUse::isReached).count(),
                setAside.listUnreadableRows().size());
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (String state : RunStates.ofRuns()) {
            gauge("convoy.runs", "Runs in this state", reading -> reading.runs().of("runs", state))
                    .tag("state", state.toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        for (String result : RESULTS) {
            gauge("convoy.attempts", "Attempts at steps with this result", reading -> reading.runs()
                            .of("attempts", result))
                    .tag("result", result.toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        FunctionCounter.builder(
                        "convoy.looks",
                        lately,
                        known -> known.figure(reading -> reading.runs().of("polls", "")))
                .description("Polls of runs")
                .register(registry);
        gauge("convoy.lateness", "How long the most overdue run has been due", reading -> reading.runs()
                        .of("lateness", ""))
                .baseUnit("seconds")
                .register(registry);
        gauge("convoy.holds", "Active holds", Reading::holds).register(registry);
        gauge("convoy.limits.reached", "Limits under which nothing more can start", Reading::limitsReached)
                .register(registry);
        gauge("convoy.unreadable", "Database rows that cannot be read and are skipped", Reading::unreadable)
                .register(registry);
        webhooks(registry);
    }

    private void webhooks(MeterRegistry registry) {
        gauge(
                        "convoy.webhooks.waiting",
                        "Events that have not been delivered to subscribers yet",
                        reading -> reading.webhooks().stream()
                                .mapToLong(SubscriberReport::backlog)
                                .sum())
                .register(registry);
        gauge(
                        "convoy.webhooks.failing",
                        "Subscribers whose last delivery failed",
                        reading -> reading.webhooks().stream()
                                .filter(report -> report.attempts() > 0)
                                .count())
                .register(registry);
    }

    private Gauge.Builder<?> gauge(String name, String description, ToDoubleFunction<Reading> value) {
        return Gauge.builder(name, () -> lately.figure(value)).description(description);
    }
}

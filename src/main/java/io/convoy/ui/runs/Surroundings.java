package io.convoy.ui.runs;

import io.convoy.execution.latency.LatencyStore;
import io.convoy.execution.run.Run;
import io.convoy.execution.watch.ReportedDrift;
import io.convoy.hooks.delivery.Delivery;
import io.convoy.hooks.delivery.DeliveryStore;
import io.convoy.hooks.permits.Permit;
import io.convoy.hooks.permits.SchemaPermits;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Loads what happens around a run: client latency, drift, open permits and webhook deliveries. */
@Singleton
class Surroundings {

    private static final int DELIVERIES = 10;

    private final LatencyStore latencies;
    private final ReportedDrift changes;
    private final SchemaPermits permits;
    private final DeliveryStore deliveries;

    Surroundings(LatencyStore latencies, ReportedDrift changes, SchemaPermits permits, DeliveryStore deliveries) {
        this.latencies = latencies;
        this.changes = changes;
        this.permits = permits;
        this.deliveries = deliveries;
    }

    /**
     * The activity of other parties during a run.
     *
     * @param changes the reported drift
     * @param calls the most recent webhook deliveries
     */
    record Others(List<ReportedDrift.ToldChange> changes, List<Permit> permits, List<Call> calls) {}

    /** One webhook delivery. The response text is omitted, because only administrators may read it. */
    record Call(Instant at, String type, String receiver, String verdict) {

        static Call of(Delivery sent) {
            return new Call(
                    sent.sentAt(),
                    sent.type(),
                    sent.receiver(),
                    sent.result()
                            .map(end -> end.verdict()
                                    .name()
                                    .toLowerCase(Locale.ROOT)
                                    .replace('_', ' '))
                            .orElse("no answer yet"));
        }
    }

    Optional<ClientsView> clients(Run run, ZoneId zone) {
        return ClientsView.of(latencies.listSamples(run.id(), ClientsView.MOST), zone);
    }

    Others others(Run run) {
        return new Others(
                changes.listByRun(run.id()),
                run.state().isFinal() ? List.of() : permits.listOpen(run.cluster()),
                deliveries.listByRun(run.id(), Long.MAX_VALUE, DELIVERIES).stream()
                        .map(Call::of)
                        .toList());
    }
}

package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.migration.execution.condition.MonitorCode;
import io.convoy.program.scheduling.service.Explanation;
import io.convoy.program.scheduling.triage.RunCondition;
import io.convoy.program.scheduling.triage.Triage;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Samples what {@code convoy explain} tells the person on call while real clusters move. */
public final class TriageWatch implements AutoCloseable {

    private static final long INTERVAL_SECONDS = 5;

    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    private final List<Triage> samples = new CopyOnWriteArrayList<>();
    private Future<?> sampling = CompletableFuture.completedFuture(true);

    public void start(URI server) {
        ConvoyClient client = new ConvoyClient(server, Optional.empty());
        sampling = executor.scheduleWithFixedDelay(() -> sample(client), 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void sample(ConvoyClient client) {
        try {
            for (JsonNode run : client.get("/runs").path("items")) {
                client.get("/clusters/" + run.path("cluster").asText() + "/explain", Explanation.class)
                        .triage()
                        .ifPresent(samples::add);
            }
        } catch (RuntimeException e) {
            // Tests kill the server, and the demo stops it.
        }
    }

    /** Lists the conditions seen so far, each as its code and text. */
    List<String> listConditions() {
        return samples.stream()
                .flatMap(triage -> triage.conditions().stream())
                .map(condition -> condition.code() + ": " + condition.text())
                .distinct()
                .toList();
    }

    /** Clients may count as affected only while the plan has stopped them. */
    public void assertNoHarmWasClaimed() {
        assertThat(samples)
                .isNotEmpty()
                .filteredOn(triage -> triage.clientsAffected().verdict() == Triage.TriageVerdict.YES)
                .allSatisfy(triage -> assertThat(triage.conditions())
                        .extracting(RunCondition::code)
                        .contains(MonitorCode.CLIENTS_STOPPED.name()));
    }

    @Override
    public void close() {
        sampling.cancel(true);
        executor.shutdown();
    }
}

package io.convoy.engine.kafka.zookeeper;

import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedServer;
import io.convoy.migration.provision.PortProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells a stopped ZooKeeper server from one that reboots or is cut off, if the provisioner cannot. Such a server would return
 * as an observer of the old ensemble, and give its brokers other metadata than the rest.
 *
 * <p>The machine must refuse connections. It also does so while it boots, so a refusal counts at once only if it follows the
 * request to stop, without silence in between.
 */
record StoppedServerCheck(PortProbe ports, StepContext context) {

    private static final NoteKey<ExpectedStop> NOTES = new NoteKey<>("fork-stop", ExpectedStop.class);
    private static final Duration BOOT_TIME = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** The time from which a server's refusal counts as its stop. */
    record ExpectedStop(Instant countsFrom) {}

    void recordStopRequest(PlannedServer server) {
        context.notes().put(keyOf(server), new ExpectedStop(Instant.EPOCH));
    }

    boolean isStopRequested(PlannedServer server) {
        return context.notes().find(keyOf(server)).equals(Optional.of(new ExpectedStop(Instant.EPOCH)));
    }

    /** Returns the outcome with which the fork waits, unless all these servers are known to be stopped. */
    Optional<Outcome> check(List<PlannedServer> servers) {
        List<StepObjection> silent = new ArrayList<>();
        List<String> unsettled = new ArrayList<>();
        for (PlannedServer server : servers) {
            Endpoint endpoint = server.parsedEndpoint();
            PortProbe.PortState state = ports.probe(endpoint.host(), endpoint.port());
            if (state == PortProbe.PortState.NO_ANSWER) {
                context.notes().remove(keyOf(server));
                silent.add(StepObjection.waivable(
                        "machine", server.node(), server.endpoint() + " neither accepts nor refuses connections"));
            } else if (state == PortProbe.PortState.OPEN
                    || context.now().isBefore(recordRefusal(server).countsFrom())) {
                unsettled.add(server.node());
            }
        }
        if (!unsettled.isEmpty()) {
            return Optional.of(Outcome.waiting(
                    "Waiting up to " + BOOT_TIME.toMinutes() + " min to see that ZooKeeper stays stopped on "
                            + String.join(", ", unsettled),
                    POLL_INTERVAL));
        }
        return StepObjections.raise(
                KafkaCode.ENSEMBLE_CHANGE_BLOCKED,
                context,
                "A silent ZooKeeper server may return with its old zoo.cfg. Bring its machine back, or make sure that the server is stopped and cannot start by itself, and waive it",
                silent,
                POLL_INTERVAL);
    }

    private ExpectedStop recordRefusal(PlannedServer server) {
        ExpectedStop stop = context.notes()
                .find(keyOf(server))
                .orElseGet(() -> new ExpectedStop(context.now().plus(BOOT_TIME)));
        context.notes().put(keyOf(server), stop);
        return stop;
    }

    private static NoteKey<ExpectedStop> keyOf(PlannedServer server) {
        return NOTES.child(server.id());
    }
}

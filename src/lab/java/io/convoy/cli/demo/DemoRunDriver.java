package io.convoy.cli.demo;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.RunView;
import io.convoy.program.scheduling.service.Explanation;
import io.convoy.web.api.runs.RunDetail;
import io.convoy.web.api.runs.RunSummary;
import io.convoy.web.api.runs.StepView;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Follows one cluster's run in the demo and performs the actions that its steps ask of people. It switches the clients,
 * as their owners would, and confirms the first irreversible step, as the operator would.
 */
final class DemoRunDriver {

    private static final String ROLLING_BACK = "rolling back";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /**
     * The kinds of step that wait for a person: a {@code gate} waits for a confirmation, {@code leave-clients} for
     * Kafka clients to leave the old brokers, and {@code point-of-no-return} for consent to the part that cannot be
     * rolled back.
     */
    static final Set<String> INTERACTIVE_STEP_KINDS = Set.of("gate", "leave-clients", "point-of-no-return");

    private final ConvoyClient client;
    private final String cluster;
    private final DemoWorkload workload;
    private final boolean rollBack;
    private final Set<String> answeredSteps = new HashSet<>();
    private long waitingSinceNanos = System.nanoTime();

    DemoRunDriver(ConvoyClient client, String cluster, DemoWorkload workload, boolean rollBack) {
        this.client = client;
        this.cluster = cluster;
        this.workload = workload;
        this.rollBack = rollBack;
    }

    /**
     * Fetches the cluster's migration run and, if its current step waits for a person, acts as that person. The result
     * is empty if the run has not started.
     *
     * @param otherRunsActive whether this run may still be queued behind other runs; if so, the timeout for its start
     *     is reset
     */
    Optional<RunDetail> poll(boolean otherRunsActive) {
        Optional<RunSummary> latest = RunView.findLatest(client, cluster);
        if (latest.isEmpty()) {
            requireTimelyStart(otherRunsActive);
            return Optional.empty();
        }
        RunDetail run = RunView.find(client, latest.get().id());
        if (RunView.isStopped(run)) {
            workload.startPhase("after");
        } else {
            RunView.findCurrentStep(run)
                    .ifPresent(step -> reactToStep(run.summary().id(), step));
        }
        return Optional.of(run);
    }

    private void requireTimelyStart(boolean otherRunsActive) {
        if (otherRunsActive) {
            waitingSinceNanos = System.nanoTime();
        }
        if (System.nanoTime() - waitingSinceNanos > START_TIMEOUT.toNanos()) {
            throw new IllegalStateException("The wave did not start " + cluster + ": "
                    + client.get("/clusters/" + cluster + "/explain", Explanation.class)
                            .reason());
        }
    }

    void startPhase(String name) {
        workload.startPhase(name);
    }

    private void reactToStep(String runId, StepView step) {
        boolean undoing = step.status().equals("UNDOING");
        workload.startPhase(undoing ? ROLLING_BACK : step.phase());
        String kind = RunView.findActiveKind(step);
        // Clients move only after a poll has found their gate open. The leave-clients step also assumes that every
        // client connected before its first poll still uses the old bootstrap servers.
        boolean isOpen = !Set.of("gate", "leave-clients").contains(kind)
                || step.progress()
                        .filter(progress -> progress.gateClosure().isEmpty())
                        .isPresent();
        if (INTERACTIVE_STEP_KINDS.contains(kind) && isOpen && answeredSteps.add(step.id() + undoing)) {
            answerStep(runId, step, undoing);
        }
        // A client that has the new bootstrap servers may still contact an old broker. Convoy then cannot tell that it
        // has switched and asks the operator to confirm, which the demo does here.
        if (kind.equals("leave-clients")
                && RunView.awaitsConfirmation(step)
                && answeredSteps.add(step.id() + " confirmed")) {
            confirmStep(runId, step, "the demo has restarted all its clients with the new bootstrap servers");
        }
    }

    /**
     * Does what the step asks for: it stops the clients or switches them to the other nodes, and then confirms the
     * step. A rollback demo requests the rollback at the point of no return instead.
     *
     * @param undoing whether the run is rolling this step back, which reverses what the clients must do
     */
    private void answerStep(String runId, StepView step, boolean undoing) {
        if (step.kind().equals("point-of-no-return") && rollBack) {
            client.post("/runs/" + runId + "/rollback", Map.of());
            return;
        }
        if (step.id().endsWith(undoing ? "-start-clients" : "-stop-clients")) {
            workload.close();
        } else if (step.phase().equals("cutover")) {
            switchClients(undoing);
        }
        if (step.kind().equals("leave-clients") && !undoing) {
            // No confirmation is needed, because Convoy detects that the clients have switched.
            return;
        }
        confirmStep(runId, step, "confirmed by the demo");
    }

    private void confirmStep(String runId, StepView step, String comment) {
        client.post("/runs/" + runId + "/steps/" + step.id() + "/confirmation", Map.of("comment", comment));
    }

    private void switchClients(boolean undoing) {
        if (undoing) {
            workload.cutBack();
        } else {
            workload.cutOver();
        }
    }
}

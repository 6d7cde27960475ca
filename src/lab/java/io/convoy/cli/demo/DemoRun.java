package io.convoy.cli.demo;

import io.convoy.api.runs.RunDetail;
import io.convoy.api.runs.RunSummary;
import io.convoy.api.runs.StepView;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.RunView;
import io.convoy.wave.people.Explanation;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Follows one cluster's run in the demo and answers its gates. It acts both as the owners of the clients and as the
 * operator who confirms the point of no return.
 */
final class DemoRun {

    private static final String ROLLING_BACK = "rolling back";

    private static final Duration LONGEST_START = Duration.ofMinutes(2);

    private static final Set<String> ASKING = Set.of("gate", "leave-clients", "point-of-no-return");

    private final ConvoyClient convoy;
    private final String cluster;
    private final DemoUsers users;
    private final boolean rollBack;
    private final Set<String> answered = new HashSet<>();
    private long waitsSince = System.nanoTime();

    DemoRun(ConvoyClient convoy, String cluster, DemoUsers users, boolean rollBack) {
        this.convoy = convoy;
        this.cluster = cluster;
        this.users = users;
        this.rollBack = rollBack;
    }

    /**
     * Fetches the run and answers its current step if that waits for an answer. The result is empty if the run has not
     * started.
     *
     * @param otherRunsActive whether the run may still be waiting for other runs
     */
    Optional<RunDetail> look(boolean othersMove) {
        Optional<RunSummary> latest = RunView.findLatest(convoy, cluster);
        if (latest.isEmpty()) {
            checkStarts(othersMove);
            return Optional.empty();
        }
        RunDetail run = RunView.find(convoy, latest.get().id());
        if (RunView.isStopped(run)) {
            users.phase("after");
        } else {
            RunView.findCurrentStep(run)
                    .ifPresent(step -> accompany(run.summary().id(), step));
        }
        return Optional.of(run);
    }

    private void checkStarts(boolean othersMove) {
        if (othersMove) {
            waitsSince = System.nanoTime();
        }
        if (System.nanoTime() - waitsSince > LONGEST_START.toNanos()) {
            throw new IllegalStateException("The wave did not start " + cluster + ": "
                    + convoy.get("/clusters/" + cluster + "/explain", Explanation.class)
                            .reason());
        }
    }

    void phase(String name) {
        users.phase(name);
    }

    private void accompany(String run, StepView step) {
        boolean back = step.status().equals("UNDOING");
        users.phase(back ? ROLLING_BACK : step.phase());
        String kind = RunView.findActiveKind(step);
        // Wait for Convoy's first poll of this step. A client that restarts before it would appear to be an old
        // connection.
        boolean hasLooked = !kind.equals("leave-clients") || step.progress().isPresent();
        if (ASKING.contains(kind) && hasLooked && answered.add(step.id() + back)) {
            answer(run, step, back);
        }
        // Clients with the new bootstrap list may still contact an old broker, and Convoy then leaves the decision to
        // the operator.
        if (kind.equals("leave-clients")
                && RunView.awaitsConfirmation(step)
                && answered.add(step.id() + " confirmed")) {
            confirm(run, step, "the demo has restarted all its clients with the new bootstrap servers");
        }
    }

    private void answer(String run, StepView step, boolean back) {
        if (step.kind().equals("point-of-no-return") && rollBack) {
            convoy.post("/runs/" + run + "/rollback", Map.of());
            return;
        }
        if (step.id().endsWith(back ? "-start-clients" : "-stop-clients")) {
            users.close();
        } else if (step.phase().equals("cutover")) {
            moveClients(back);
        }
        if (step.kind().equals("leave-clients") && !back) {
            // No confirmation is needed, because Convoy detects that the clients have switched.
            return;
        }
        confirm(run, step, "confirmed by the demo");
    }

    private void confirm(String run, StepView step, String comment) {
        convoy.post("/runs/" + run + "/steps/" + step.id() + "/confirmation", Map.of("comment", comment));
    }

    private void moveClients(boolean back) {
        if (back) {
            users.cutBack();
        } else {
            users.cutOver();
        }
    }
}

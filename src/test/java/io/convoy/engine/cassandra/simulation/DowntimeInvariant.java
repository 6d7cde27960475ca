package io.convoy.engine.cassandra.simulation;

import io.convoy.common.base.StepId;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.StepRole;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.SimulatedWebhook;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Exemption;
import io.convoy.simulation.search.Invariant;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Bounds the time for which clients are stopped before Convoy asks to start them on either side, going forward. The time does not count
 * while Convoy is down, cut off or paused, or the old side cannot serve, nor in an old plan, a restored or follow-up run, or an amended downtime. Once Convoy has asked for a start on the new side, it must never
 * ask for one on the old side without a rollback.
 */
final class DowntimeInvariant {

    private static final Duration TICK = Duration.ofSeconds(30);

    private static final Duration BOUND = Duration.ofMinutes(15);

    /** A downtime whose obstacle has gone just before the bound is completed. */
    private static final Duration LIMIT = BOUND.plusMinutes(3);

    private final SimulatedCluster cluster;
    private final SimulatedConvoy convoy;
    private final Set<StepId> openedStarts = new HashSet<>();

    private Duration stoppedFor = Duration.ZERO;
    private boolean isTicking;

    DowntimeInvariant(SimulatedCluster cluster, SimulatedConvoy convoy) {
        this.cluster = cluster;
        this.convoy = convoy;
    }

    /** Follows the run after each poll. */
    void observe() {
        if (findStoppedSide().isEmpty()) {
            stoppedFor = Duration.ZERO;
            return;
        }
        findStartGate().ifPresent(start -> {
            if (isAskedToStartOn("new")) {
                openedStarts.add(start);
            }
            if (isAskedToStartOn("old") && openedStarts.contains(start)) {
                throw Invariant.INTEGRITY.violated(
                        "late-return", "clients are sent back after " + start + " has asked");
            }
            if (!isTicking) {
                isTicking = true;
                VirtualTime.after(TICK, this::tick);
            }
        });
    }

    private void tick() {
        isTicking = false;
        if (findStartGate().filter(start -> !openedStarts.contains(start)).isPresent()
                && !isAskedToStartOn("old")
                && !Exemption.UNBOUNDED_DOWNTIME.applyIf(!canConvoyReturnClients())) {
            stoppedFor = stoppedFor.plus(TICK);
            if (stoppedFor.compareTo(BOUND) >= 0) {
                // The simulation leaves out idle polls, which the server would make.
                convoy.wakeUp();
            }
        }
        if (stoppedFor.compareTo(LIMIT) > 0) {
            throw Invariant.LIVENESS.violated(
                    "long-downtime", "clients are stopped for " + stoppedFor + ": " + convoy.state());
        }
        observe();
    }

    private boolean canConvoyReturnClients() {
        return convoy.isUp()
                && convoy.get(ConvoyLink.class).isOpen()
                && !(convoy.state() instanceof RunState.Paused)
                && convoy.position().allSteps(VerifyDatacenter.class).anyMatch(step -> step.passBudget()
                        .isPresent())
                && !hasAmendedDowntime(convoy.position())
                && convoy.get(NoteStore.class).open(convoy.id()).isComplete()
                && findStoppedSide()
                        .filter(side -> cluster.ring.listMembers(side).stream()
                                        .filter(server -> !server.isUp)
                                        .count()
                                <= 1)
                        .isPresent();
    }

    private boolean isAskedToStartOn(String side) {
        return convoy.state().reason().contains(" started on " + side)
                || (convoy.state().reason().contains("The webhook")
                        && convoy.get(SimulatedWebhook.class).latestPurpose().startsWith("start clients on " + side));
    }

    private Optional<String> findStoppedSide() {
        return cluster.clients.listApplications().stream()
                .filter(application -> !application.isRunning)
                .map(application -> application.datacenter)
                .findFirst();
    }

    private Optional<StepId> findStartGate() {
        Position position = convoy.position();
        return ClientDowntime.findAt(position.plan().steps(), position.step())
                .filter(downtime -> position.direction() == RunState.Direction.FORWARD)
                .map(downtime -> position.plan().steps().get(downtime.start()).id());
    }

    private static boolean hasAmendedDowntime(Position position) {
        List<PlannedStep> steps = position.plan().steps();
        return ClientDowntime.findAt(steps, position.step()).stream()
                .flatMap(downtime -> steps.subList(downtime.stop(), downtime.start()).stream())
                .anyMatch(StepRole.IN_AMENDMENT::matches);
    }
}

package io.convoy.simulation.fleet;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.ConfirmationStore;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.simulation.Beans;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stands in for the fleet's tables of runs, by reading those of each cluster. */
final class FleetRuns {

    private final Map<RunId, FleetMove> moves = new LinkedHashMap<>();

    void install(Beans beans) {
        Stream.of(RunStore.class, NoteStore.class, ConfirmationStore.class)
                .forEach(store -> beans.standIn(store, this));
        beans.put(RunPlanSource.class, run -> getBean(run.id(), RunPlanSource.class)
                .requirePlan(run));
    }

    void addMove(FleetMove move) {
        moves.put(move.convoy.id(), move);
    }

    List<FleetMove> listMoves() {
        return List.copyOf(moves.values());
    }

    FleetMove getMove(RunId id) {
        return Objects.requireNonNull(moves.get(id));
    }

    private <T> T getBean(RunId id, Class<T> type) {
        return getMove(id).convoy.get(type);
    }

    private Stream<Run> streamRuns() {
        return moves.values().stream().map(move -> move.convoy.run());
    }

    Optional<Run> findRun(RunId id) {
        return Optional.of(getMove(id).convoy.run());
    }

    Map<ClusterName, Run> latestRunsByCluster() {
        return streamRuns().collect(Collectors.toMap(Run::cluster, run -> run, (earlier, later) -> later));
    }

    List<Run> listActiveRuns() {
        return streamRuns().filter(run -> !run.state().isFinal()).toList();
    }

    List<Run> listSucceededRuns(int limit) {
        return streamRuns()
                .filter(run -> run.state() instanceof RunState.Succeeded)
                .sorted(Comparator.comparing(Run::changedAt).reversed())
                .limit(limit)
                .toList();
    }

    List<Attempt> listAttempts(RunId id) {
        return getBean(id, RunStore.class).listAttempts(id);
    }

    List<Attempt> listAttempts(RunId id, StepId step, RunState.Direction direction) {
        return getBean(id, RunStore.class).listAttempts(id, step, direction);
    }

    JsonNotes open(RunId id) {
        return getBean(id, NoteStore.class).open(id);
    }

    Optional<String> findComment(ConfirmationStore.GateId gate) {
        return getBean(gate.run(), ConfirmationStore.class).findComment(gate);
    }

    Optional<Instant> findAnswerTime(ConfirmationStore.GateId gate) {
        return getBean(gate.run(), ConfirmationStore.class).findAnswerTime(gate);
    }
}

package io.convoy.simulation;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.common.base.Texts;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRequest;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StaleEpochException;
import io.convoy.migration.execution.store.ConfirmationStore;
import io.convoy.migration.execution.store.DriftStore;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunLogLine;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.execution.triggers.FiredTrigger;
import io.convoy.migration.execution.triggers.RunTriggers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stands in for the tables of one run: its state, attempts, step memory, notes, answers, drift and trigger. */
final class InMemoryRun implements RunTriggers {

    private record Answer(String comment, Instant at) {}

    private final Map<List<Object>, Map<Integer, Attempt>> attempts = new LinkedHashMap<>();
    private final Map<List<Object>, Optional<String>> memories = new HashMap<>();
    private final NavigableMap<String, String> notes = new TreeMap<>();
    private final Map<ConfirmationStore.GateId, Answer> answers = new HashMap<>();
    private final List<RunLogLine> log = new ArrayList<>();
    private final Map<RunId, Run> earlierRuns = new LinkedHashMap<>();
    private final Map<RunId, NavigableMap<String, String>> earlierNotes = new HashMap<>();
    private Optional<Run> run = Optional.empty();
    private List<Difference> observedDrift = List.of();
    private List<Difference> unreportedDrift = List.of();
    private List<Difference> reportedDrift = List.of();
    private List<Difference> acceptedDrift = List.of();
    private Optional<RunRequest> request = Optional.empty();

    Instant nextPollAt = VirtualTime.START;

    void install(Beans beans) {
        beans.put(InMemoryRun.class, this);
        beans.put(RunTriggers.class, this);
        Stream.of(RunStore.class, NoteStore.class, ConfirmationStore.class, DriftStore.class)
                .forEach(store -> beans.standIn(store, this));
    }

    Run current() {
        return run.orElseThrow();
    }

    String describeLatestLog() {
        return log.stream()
                .skip(Math.max(0, log.size() - 4))
                .map(line -> line.at() + " " + Texts.truncate(line.message(), 400))
                .collect(Collectors.joining("\n"));
    }

    void insert(Run created) {
        run = Optional.of(created);
    }

    /** Makes room for the next run. Of the one that has ended, only the state and the notes stay readable. */
    void archive() {
        earlierRuns.put(current().id(), current());
        earlierNotes.put(current().id(), new TreeMap<>(notes));
        Stream.of(attempts, memories, notes, answers).forEach(Map::clear);
        observedDrift = List.of();
        unreportedDrift = List.of();
        reportedDrift = List.of();
        acceptedDrift = List.of();
        request = Optional.empty();
    }

    Optional<Run> findRun(RunId id) {
        return Optional.ofNullable(earlierRuns.get(id)).or(() -> run);
    }

    Optional<Run> findLatestEndedRun(ClusterName cluster) {
        return run.filter(found -> found.state().isFinal())
                .or(() -> earlierRuns.values().stream().reduce((earlier, later) -> later));
    }

    Optional<Run> rereadRun(RunId id) {
        return run;
    }

    Optional<Run> findLatestRun(ClusterName cluster) {
        return run;
    }

    Optional<Run> findActiveRun(ClusterName cluster) {
        return run.filter(
                found -> found.cluster().equals(cluster) && !found.state().isFinal());
    }

    List<Run> listActiveRuns() {
        return findActiveRun(current().cluster()).stream().toList();
    }

    List<Run> listSucceededRuns(int limit) {
        return run.filter(found -> found.state() instanceof RunState.Succeeded).stream()
                .toList();
    }

    boolean lockIfActive(RunId id) {
        return !findRun(id).orElseThrow().state().isFinal();
    }

    Run writeState(Run old, RunState state, Instant now) {
        if (old.epoch() != current().epoch()) {
            throw new StaleEpochException(old.id(), old.epoch());
        }
        insert(old.advanceTo(state, now));
        return current();
    }

    boolean writeConditions(Run observed) {
        boolean isCurrent = observed.epoch() == current().epoch();
        if (isCurrent) {
            insert(observed);
        }
        return isCurrent;
    }

    long count(String query, Object... parameters) {
        return 1;
    }

    void writePlan(RunId id, Digest digest) {
        Run old = current();
        insert(new Run(
                id,
                old.cluster(),
                old.wave(),
                old.planRevision(),
                digest,
                old.state(),
                old.epoch(),
                old.createdAt(),
                old.changedAt(),
                old.startedBy(),
                old.conditions()));
        observedDrift = List.of();
        unreportedDrift = List.of();
        reportedDrift = List.of();
    }

    Optional<RunRequest> findRequest(RunId id) {
        return request;
    }

    void saveRequest(RunId id, RunRequest submitted) {
        request = Optional.of(submitted);
    }

    void clearRequest(RunId id, RunRequest.Kind kind) {
        request = request.filter(pending -> pending.kind() != kind);
    }

    List<Attempt> listAttempts(RunId id) {
        return attempts.values().stream()
                .flatMap(ofStep -> ofStep.values().stream())
                .sorted(Comparator.comparing(Attempt::startedAt).thenComparing(Attempt::number))
                .toList();
    }

    List<Attempt> listAttempts(RunId id, StepId step, Direction direction) {
        return List.copyOf(
                attempts.getOrDefault(List.of(step, direction), Map.of()).values());
    }

    void saveAttempt(RunId id, Attempt attempt) {
        attempts.computeIfAbsent(List.of(attempt.step(), attempt.direction()), key -> new TreeMap<>())
                .put(attempt.number(), attempt);
    }

    JsonStepMemory loadMemory(RunId id, StepId step, Direction direction) {
        return new JsonStepMemory(memories.getOrDefault(List.of(step, direction), Optional.empty()));
    }

    void saveMemory(RunId id, StepId step, Direction direction, Optional<String> memory) {
        memories.put(List.of(step, direction), memory);
    }

    void appendLog(RunLogLine line) {
        log.add(line);
    }

    Map<String, String> readByPrefix(RunId id, String prefix) {
        return earlierNotes.getOrDefault(id, notes).subMap(prefix, prefix + Character.MAX_VALUE);
    }

    <N extends Record> List<N> listByCluster(ClusterName cluster, List<NoteKey<N>> keys) {
        return Stream.concat(earlierRuns.keySet().stream(), Stream.of(current().id()))
                .map(id -> new JsonNotes(prefix -> readByPrefix(id, prefix)))
                .flatMap(stored -> keys.stream().flatMap(key -> stored.find(key).stream()))
                .toList();
    }

    void save(RunId id, JsonNotes changed) {
        ((Map<?, ?>) StandIns.call(changed, "changes"))
                .forEach((key, json) ->
                        notes.compute((String) key, (unused, old) -> (String) ((Optional<?>) json).orElse(null)));
    }

    Optional<String> findComment(ConfirmationStore.GateId gate) {
        return Optional.ofNullable(answers.get(gate)).map(Answer::comment);
    }

    Optional<Instant> findAnswerTime(ConfirmationStore.GateId gate) {
        return Optional.ofNullable(answers.get(gate)).map(Answer::at);
    }

    void withdraw(ConfirmationStore.GateId gate) {
        answers.remove(gate);
    }

    void confirm(ConfirmationStore.GateId gate, String comment, Actor actor, Instant now) {
        answers.putIfAbsent(gate, new Answer(comment + " (" + actor.name() + ")", now));
    }

    Optional<DriftStore.DriftState> findDriftState(RunId id) {
        return Optional.of(new DriftStore.DriftState(observedDrift, reportedDrift, acceptedDrift));
    }

    boolean hasUnconfirmedDrift() {
        return !observedDrift.equals(unreportedDrift);
    }

    void saveObservedDrift(RunId id, List<Difference> observed, Instant dueAt) {
        observedDrift = observed;
    }

    void saveUnreportedDrift(RunId id, Position position, List<Difference> differences) {
        if (current().state().isDriven()
                && Position.of(current(), position.plan()).isSameAs(position)) {
            unreportedDrift = differences;
        }
    }

    List<Difference> findUnreportedDrift(RunId id) {
        return unreportedDrift;
    }

    void disableChecks(RunId id) {}

    void markReported(RunId id, List<Difference> differences) {
        unreportedDrift = List.of();
        reportedDrift = differences;
    }

    void saveAcceptedDrift(RunId id, List<Difference> accepted) {
        reportedDrift = List.of();
        acceptedDrift = accepted;
    }

    @Override
    public void schedule(RunId id, Instant at) {
        nextPollAt = at;
    }

    @Override
    public void wakeUp(RunId id) {
        nextPollAt = VirtualTime.now();
    }

    @Override
    public void suspend(RunId id) {}

    @Override
    public void remove(RunId id) {}

    @Override
    public boolean lockForClaim(FiredTrigger trigger) {
        return true;
    }
}

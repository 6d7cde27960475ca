package io.convoy.engine.cassandra.baseline;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.migration.execution.notes.ImmutableNote;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** All passes of one flow, the oldest first. Each change also updates their table in the run's evidence. */
public record PassLog(WriteFlow flow, List<Pass> passes) implements ImmutableNote {

    private static final NoteKey<PassLog> KEY =
            new NoteKey<>("passes", PassLog.class).holdingProofs(PassLog::withoutProofsBefore);

    public PassLog {
        passes = List.copyOf(passes);
    }

    public static PassLog load(RunNotes notes, WriteFlow flow) {
        return notes.find(KEY.child(flow.origin(), flow.destination())).orElseGet(() -> new PassLog(flow, List.of()));
    }

    public void add(List<Pass> opened, StepContext context) {
        new PassLog(flow, Stream.concat(passes.stream(), opened.stream()).toList()).save(context);
    }

    public void end(Pass pass, Pass.Result result, StepContext context) {
        new PassLog(
                        flow,
                        passes.stream()
                                .map(each -> each.equals(pass) ? pass.withResult(result) : each)
                                .toList())
                .save(context);
    }

    public Optional<Pass> findLatest(String keyspace, Predicate<Pass> selection) {
        return passes.stream()
                .filter(pass -> pass.keyspace().equals(keyspace) && selection.test(pass))
                .reduce((earlier, later) -> later);
    }

    /** Returns the start of the keyspace's latest selected pass that has ended. It has made up for all earlier events. */
    public Optional<Instant> findCoveredUpTo(String keyspace, Predicate<Pass> selection) {
        return findLatest(keyspace, selection.and(pass -> pass.result().isPresent()))
                .flatMap(Pass::result)
                .map(Pass.Result::startedAt);
    }

    /** Returns how long a pass over all keyspaces has last taken. */
    public Duration measurePass() {
        Map<String, Duration> latest = new HashMap<>();
        passes.stream().filter(Pass::coversKeyspace).forEach(pass -> latest.put(pass.keyspace(), pass.measureWork()));
        return latest.values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns one sentence for each keyspace. */
    public List<String> describeLatest() {
        Map<String, String> sentences = new TreeMap<>();
        passes.forEach(pass -> pass.result()
                .ifPresent(result -> sentences.put(
                        pass.describeSubject(),
                        flow.destination() + " has pulled what " + flow.origin() + " had of " + pass.describeSubject()
                                + " at " + DurationText.formatInstant(result.startedAt()) + " (" + pass.describeReason()
                                + ")")));
        return sentences.isEmpty()
                ? List.of("No pass from " + flow.origin() + " was due")
                : List.copyOf(sentences.values());
    }

    /** What an unfinished pass has pulled may be gone, and clients may have returned after a last pass. */
    private Optional<PassLog> withoutProofsBefore(Instant time) {
        return Optional.of(new PassLog(
                flow,
                passes.stream()
                        .filter(pass ->
                                pass.result().isPresent() || !pass.openedAt().isBefore(time))
                        .map(pass -> pass.openedAt().isBefore(time) ? pass.asNotLast() : pass)
                        .toList()));
    }

    private void save(StepContext context) {
        NoteKey<PassLog> key = KEY.child(flow.origin(), flow.destination());
        context.notes().put(key, this);
        context.notes()
                .putMeasurement(
                        key.text(),
                        new Measurement(
                                "Passes from " + flow.origin() + " to " + flow.destination(),
                                context.now(),
                                "Each replica in " + flow.destination() + " ran a full pull repair with its sources in "
                                        + flow.origin() + ", to which nothing was streamed.",
                                List.of("keyspace", "reason", "began", "ended", "data on the fullest source"),
                                passes.stream()
                                        .map(pass -> List.of(
                                                pass.describeSubject(),
                                                pass.describeReason(),
                                                DurationText.formatInstant(pass.result()
                                                        .map(Pass.Result::startedAt)
                                                        .orElse(pass.openedAt())),
                                                pass.result()
                                                        .map(result -> DurationText.formatInstant(result.endedAt()))
                                                        .orElse("no"),
                                                new ByteSize(pass.bytesPerNode()).toString()))
                                        .toList(),
                                List.of(
                                        "A pull cannot carry a deletion whose tombstones were purged, and can undo one.",
                                        "Waived tables were left out.")));
    }
}

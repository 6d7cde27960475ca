package io.convoy.engine.kafka.leaders;

import io.convoy.engine.kafka.leaders.ClientPosition.Kind;
import io.convoy.engine.kafka.model.PartitionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Compares the clients of one partition before and after a new broker becomes its leader. It performs no I/O.
 *
 * @param since when the partition was first sampled, or first seen with its new leader
 * @param tracks all clients before the election; afterwards without idle groups
 * @param dueOffset the end of the records that groups have had time to commit when the trial is overdue
 * @param anonymous the writes of producers without idempotence, until they have passed
 */
record PartitionTrial(
        String topic,
        int partition,
        Stage stage,
        Instant since,
        List<Track> tracks,
        Optional<Long> dueOffset,
        Optional<AnonymousWrites> anonymous) {

    /** The time for which clients are sampled before the election. It covers two automatic commits of a consumer. */
    static final Duration BASELINE = Duration.ofSeconds(12);

    /**
     * The time in which clients must advance under the new leader. After Kafka's default of 30 seconds, a leader drops
     * followers that cannot copy from its in-sync replicas, and they could no longer take the leadership back.
     */
    static final Duration PATIENCE = Duration.ofSeconds(20);

    /** The stages of a trial, in order. */
    enum Stage {
        BEFORE_ELECTION,
        ELECTED,
        PASSED
    }

    /**
     * The samples of one client.
     *
     * @param changes the number of changes in this stage; before the election, only those without a long pause between them
     * @param rate the writes before the election, until the {@link ClientJudge} has decided; empty for a group
     * @param excused present once the partition no longer waits for this client
     * @param peakRate a producer's highest advance in a second before the election
     */
    record Track(
            ClientPosition position,
            int changes,
            Instant changedAt,
            Optional<WriteRate> rate,
            Optional<Boolean> excused,
            Optional<Double> peakRate) {

        Track(ClientPosition position, int changes, Instant changedAt) {
            this(position, changes, changedAt, Optional.empty(), Optional.empty(), Optional.empty());
        }

        Track advance(ClientPosition current, Stage stage, Instant previousSample, Instant now) {
            // A late sample does not show when the client advanced, so it must not make a steady one look sporadic.
            boolean staysSteady = changes >= 2
                    && isRecent(previousSample)
                    && previousSample.plus(BASELINE.dividedBy(2)).isBefore(now);
            long distance = Math.abs(current.value() - position.value());
            Optional<WriteRate> newRate = stage == Stage.BEFORE_ELECTION && position.kind() != Kind.GROUP
                    ? Optional.of(rate.orElse(WriteRate.begin(now)).add(distance, now))
                    : rate;
            Optional<Double> newPeak = rate.filter(writes ->
                            stage == Stage.BEFORE_ELECTION && writes.sampledAt().isBefore(now))
                    .map(writes -> Math.max(
                            peakRate.orElse(0.0),
                            1e3
                                    * distance
                                    / Duration.between(writes.sampledAt(), now).toMillis()))
                    .or(() -> peakRate);
            return distance == 0
                    ? new Track(position, changes, changedAt, newRate, excused, newPeak)
                    : new Track(
                            current,
                            stage == Stage.ELECTED || isRecent(now) || staysSteady ? changes + 1 : 1,
                            now,
                            newRate,
                            excused,
                            newPeak);
        }

        /** A group needs no rate, because the partition shows whether it has anything to read. */
        boolean isExpectedToAdvance(Instant now) {
            return changes >= 2
                    && isRecent(now)
                    && rate.map(writes -> Silence.isImprobable(List.of(new Silence(writes, PATIENCE))))
                            .orElse(true);
        }

        /** Groups and busy watermarks must advance in this partition. The others are judged together with other partitions. */
        Track afterElection(Instant now) {
            boolean isRequired = position.kind() != Kind.PRODUCER && isExpectedToAdvance(now);
            return new Track(position, 0, now, isRequired ? Optional.empty() : rate, Optional.empty(), peakRate);
        }

        Track require() {
            return new Track(position, changes, changedAt, Optional.empty(), Optional.empty(), peakRate);
        }

        Track excuse() {
            return new Track(position, changes, changedAt, Optional.empty(), Optional.of(true), Optional.empty());
        }

        boolean isRequired() {
            return rate.isEmpty() && excused.isEmpty();
        }

        /** A group's first commit may be for records from the old leader. */
        boolean hasUsedNewLeader() {
            return changes >= (position.kind() == Kind.GROUP ? 2 : 1);
        }

        boolean isRecent(Instant now) {
            return changedAt.plus(BASELINE).isAfter(now);
        }
    }

    static PartitionTrial begin(PartitionId id, Instant now) {
        return new PartitionTrial(
                id.topic(),
                id.partition(),
                Stage.BEFORE_ELECTION,
                now,
                List.of(),
                Optional.empty(),
                Optional.of(AnonymousWrites.NONE));
    }

    PartitionId id() {
        return new PartitionId(topic, partition);
    }

    PartitionTrial addSample(
            List<ClientPosition> positions, boolean hasNewLeader, Instant previousSample, Instant now) {
        Map<String, Track> known =
                tracks.stream().collect(Collectors.toMap(track -> track.position.name(), track -> track));
        List<Track> updated = positions.stream()
                .filter(position -> stage == Stage.BEFORE_ELECTION || known.containsKey(position.name()))
                .map(position -> known.getOrDefault(position.name(), new Track(position, 0, now))
                        .advance(position, stage, previousSample, now))
                .toList();
        Optional<AnonymousWrites> writes = anonymous.flatMap(
                earlier -> findAnonymousRecords(positions).map(records -> earlier.add(records, hasNewLeader, now)));
        if (stage == Stage.BEFORE_ELECTION && hasNewLeader) {
            return new PartitionTrial(
                    topic,
                    partition,
                    Stage.ELECTED,
                    now,
                    updated.stream()
                            .filter(track -> track.position.kind() != Kind.GROUP || track.isExpectedToAdvance(now))
                            .map(track -> track.afterElection(now))
                            .toList(),
                    findEnd(updated),
                    writes.filter(AnonymousWrites::hasBaseline));
        }
        boolean leavesTimeToCommit = !now.plus(BASELINE).isAfter(since.plus(PATIENCE));
        return new PartitionTrial(
                topic, partition, stage, since, updated, leavesTimeToCommit ? findEnd(updated) : dueOffset, writes);
    }

    static Optional<Long> findAnonymousRecords(List<ClientPosition> positions) {
        return positions.stream()
                .flatMap(position -> position.anonymousRecords().stream())
                .findFirst();
    }

    private static Optional<Long> findEnd(List<Track> tracks) {
        return tracks.stream()
                .map(Track::position)
                .filter(position -> position.kind() == Kind.WRITES)
                .map(ClientPosition::value)
                .findFirst();
    }

    /** Lists the clients that have used the new leader.  */
    List<ClientPosition> listProven() {
        return tracks.stream()
                .filter(track -> stage == Stage.ELECTED && track.hasUsedNewLeader())
                .map(Track::position)
                .toList();
    }

    PartitionTrial extendBaseline(Instant now) {
        return stage == Stage.BEFORE_ELECTION
                ? new PartitionTrial(topic, partition, stage, now, tracks, dueOffset, anonymous)
                : this;
    }

    PartitionTrial withTracks(List<Track> judged) {
        return new PartitionTrial(topic, partition, stage, since, judged, dueOffset, anonymous);
    }

    PartitionTrial withAnonymous(Optional<AnonymousWrites> judged) {
        return new PartitionTrial(topic, partition, stage, since, tracks, dueOffset, judged);
    }

    Optional<AnonymousWrites> findDrop() {
        return anonymous.filter(AnonymousWrites::hasDropped);
    }

    boolean canPass(Instant now) {
        return stage == Stage.ELECTED
                && listAwaited(now).isEmpty()
                && anonymous.isEmpty()
                && tracks.stream().allMatch(track -> track.rate.isEmpty());
    }

    /**
     * Restarts the clients' time if all awaited ones have advanced in the sample just added. The first sample after an
     * interruption can show only one of the two commits that a group needs.
     */
    PartitionTrial afterInterruption(Instant now) {
        boolean haveAllAdvanced = tracks.stream()
                .filter(Track::isRequired)
                .allMatch(track -> hasAdvanced(track, now) || track.changedAt.equals(now));
        return stage == Stage.ELECTED
                        && haveAllAdvanced
                        && findDrop().isEmpty()
                        && !listAwaited(now).isEmpty()
                ? new PartitionTrial(topic, partition, stage, now, tracks, dueOffset, anonymous)
                : this;
    }

    /** Returns whether the samples show who is advancing. An idle partition needs only half of the time. */
    boolean isReadyForElection(Instant now) {
        return stage != Stage.BEFORE_ELECTION
                || !now.isBefore(since.plus(
                        tracks.stream().allMatch(track -> track.changes == 0) ? BASELINE.dividedBy(2) : BASELINE));
    }

    boolean isOverdue(Instant now) {
        return stage == Stage.ELECTED && !now.isBefore(since.plus(PATIENCE));
    }

    /** Lists the clients that must advance, and have not done so under the new leader. */
    List<ClientPosition> listAwaited(Instant now) {
        return tracks.stream()
                .filter(track -> isSilent(track, now)
                        || (track.position.kind() == Kind.WRITES && findDrop().isPresent()))
                .map(Track::position)
                .toList();
    }

    boolean isSilent(Track track, Instant now) {
        return track.isRequired() && !hasAdvanced(track, now);
    }

    boolean hasAdvanced(Track track, Instant now) {
        return track.hasUsedNewLeader()
                || (track.position.kind() == Kind.GROUP && isOverdue(now) && hasReadDueRecords(track.position.value()));
    }

    /** The last offset may be a transaction's marker. */
    private boolean hasReadDueRecords(long committed) {
        return dueOffset.filter(due -> committed >= due).isPresent()
                || findEnd(tracks).filter(end -> end - committed <= 1).isPresent();
    }

    PartitionTrial pass() {
        return new PartitionTrial(topic, partition, Stage.PASSED, since, List.of(), Optional.empty(), Optional.empty());
    }
}

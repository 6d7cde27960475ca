package io.convoy.engine.cassandra.repair;

import io.convoy.engine.cassandra.reaper.ReaperRepairProgress;
import io.convoy.engine.cassandra.verify.FullRepairProgress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stored progress of a cluster's repair, which takes the keyspaces one after the other.
 *
 * @param keyspaces the keyspaces that existed when the repair started
 * @param fraction the repaired share of the current keyspace
 * @param own the progress of the current keyspace if Convoy repairs it
 * @param reaper the progress of the current keyspace if Reaper repairs it
 * @param datacenters the datacenters to which the repair was limited when it started; empty if it covers all
 */
record RepairProgress(
        Instant startedAt,
        List<KeyspaceRepair> keyspaces,
        double fraction,
        Optional<FullRepairProgress> own,
        Optional<ReaperRepairProgress> reaper,
        RepairPace pace,
        Optional<List<String>> datacenters) {

    /** Added to each keyspace's size when progress is computed, because even an empty keyspace takes time to repair. */
    private static final long OVERHEAD_BYTES = 1L << 20;

    /**
     * One keyspace of the repair.
     *
     * @param result what was done, once the keyspace is finished
     */
    record KeyspaceRepair(String name, long bytesPerNode, Optional<String> result) {

        double weight() {
            return (double) (bytesPerNode + OVERHEAD_BYTES);
        }
    }

    static RepairProgress start(List<KeyspaceRepair> keyspaces, Optional<List<String>> datacenters, Instant now) {
        return new RepairProgress(
                now,
                keyspaces,
                0,
                Optional.empty(),
                Optional.empty(),
                new RepairPace(Optional.empty(), Optional.of(now)),
                datacenters);
    }

    Optional<KeyspaceRepair> findCurrent() {
        return keyspaces.stream()
                .filter(keyspace -> keyspace.result().isEmpty())
                .findFirst();
    }

    RepairProgress withOwn(FullRepairProgress progress) {
        return new RepairProgress(startedAt, keyspaces, fraction, Optional.of(progress), reaper, pace, datacenters);
    }

    RepairProgress withReaper(ReaperRepairProgress progress) {
        return new RepairProgress(startedAt, keyspaces, fraction, own, Optional.of(progress), pace, datacenters);
    }

    RepairProgress withPace(RepairPace newPace) {
        return new RepairProgress(startedAt, keyspaces, fraction, own, reaper, newPace, datacenters);
    }

    RepairProgress withFraction(double newFraction, Instant now) {
        return new RepairProgress(
                startedAt,
                keyspaces,
                newFraction,
                own,
                reaper,
                newFraction > fraction ? pace.withProgress(now) : pace,
                datacenters);
    }

    RepairProgress finishCurrent(String result, Instant now) {
        KeyspaceRepair current = findCurrent().orElseThrow();
        List<KeyspaceRepair> updated = keyspaces.stream()
                .map(keyspace -> keyspace.equals(current)
                        ? new KeyspaceRepair(current.name(), current.bytesPerNode(), Optional.of(result))
                        : keyspace)
                .toList();
        return new RepairProgress(
                startedAt, updated, 0, Optional.empty(), Optional.empty(), pace.withProgress(now), datacenters);
    }

    /** Returns the repaired share of the whole cluster, by size. */
    double fractionOfCluster() {
        double total = keyspaces.stream().mapToDouble(KeyspaceRepair::weight).sum();
        double finished = keyspaces.stream()
                .filter(keyspace -> keyspace.result().isPresent())
                .mapToDouble(KeyspaceRepair::weight)
                .sum();
        return findCurrent()
                .map(current -> (finished + fraction * current.weight()) / total)
                .orElse(1.0);
    }

    List<String> listEvidence() {
        return Stream.concat(
                        datacenters
                                .map(names -> "Not covered: the replicas outside " + String.join(", ", names))
                                .stream(),
                        keyspaces.stream()
                                .flatMap(keyspace ->
                                        keyspace.result().map(result -> keyspace.name() + ": " + result).stream()))
                .toList();
    }
}

package io.convoy.engine.cassandra.verify;

import io.convoy.migration.execution.run.Progress;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Tracks, during one poll, which repair commands of a keyspace are pending, running, failed or completed. */
final class RepairLedger {

    /** The maximum number of startable commands that one poll considers. It is large enough to keep all nodes busy. */
    private static final int MAX_STARTABLE_LISTED = 2_000;

    private final String placementFingerprint;
    private final RepairSize size;
    private final List<RepairCommand> commands;
    private final BitSet completed;
    private final Map<Integer, RunningRepair> running;
    private final Map<Integer, RepairAttempts> attemptsByCommand;
    private Optional<CommandCoverage> coverage = Optional.empty();

    /**
     * Creates the tracker for a keyspace's repair commands.
     *
     * @param placementFingerprint a digest of the ring and the keyspace's replica placement
     * @param size the size estimate with which the commands were created
     * @param previousProgress the stored progress; it is superseded if its fingerprint differs
     */
    RepairLedger(
            String placementFingerprint,
            RepairSize size,
            List<RepairCommand> commands,
            Optional<KeyspaceRepairProgress> previousProgress) {
        Optional<KeyspaceRepairProgress> matchingProgress =
                previousProgress.filter(repair -> repair.placementFingerprint().equals(placementFingerprint));
        this.placementFingerprint = placementFingerprint;
        this.size = size;
        this.commands = commands;
        this.completed = matchingProgress
                .map(repair -> RunLengthCodec.decode(repair.completed()))
                .orElseGet(BitSet::new);
        this.running = new TreeMap<>(
                matchingProgress.map(KeyspaceRepairProgress::running).orElse(Map.of()));
        this.attemptsByCommand = new TreeMap<>(
                matchingProgress.map(KeyspaceRepairProgress::attempts).orElse(Map.of()));
        if (matchingProgress.isEmpty()) {
            previousProgress.ifPresent(this::supersede);
        }
    }

    /**
     * Takes over the running commands of an earlier ring, under negative indexes. Their results do not count, but they still
     * stream and may hang, so they are watched to their end before anything starts.
     */
    void supersede(KeyspaceRepairProgress earlier) {
        new TreeMap<>(earlier.running())
                .values().stream()
                        .filter(repair -> repair.place().isPresent())
                        .forEach(repair -> running.put(-1 - running.size(), repair));
    }

    static boolean isSuperseded(int index) {
        return index < 0;
    }

    /** Their coordinator may have left the ring, and would then never report their end. */
    void forgetSupersededOutside(Set<String> liveNodes) {
        running.keySet()
                .removeIf(index -> isSuperseded(index)
                        && !liveNodes.contains(commandAt(index).coordinator()));
    }

    /** Returns the progress to store for the next poll. */
    KeyspaceRepairProgress toMemory() {
        return new KeyspaceRepairProgress(
                placementFingerprint,
                size,
                commands.size(),
                RunLengthCodec.encode(completed),
                running,
                attemptsByCommand,
                coverage);
    }

    void setCoverage(CommandCoverage newCoverage) {
        coverage = Optional.of(newCoverage);
    }

    List<RepairCommand> commands() {
        return commands;
    }

    RepairCommand commandAt(int index) {
        return isSuperseded(index)
                ? Objects.requireNonNull(running.get(index))
                        .place()
                        .orElseThrow()
                        .toCommand()
                : commands.get(index);
    }

    Map<Integer, RunningRepair> running() {
        return Map.copyOf(running);
    }

    /** Returns the indexes of the repair commands that could start now, up to {@code MAX_STARTABLE_LISTED} of them. */
    List<Integer> listStartableCommands(Set<String> liveNodes) {
        return streamStartableCommands(liveNodes).boxed().toList();
    }

    IntStream streamStartableCommands(Set<String> liveNodes) {
        if (running.keySet().stream().anyMatch(RepairLedger::isSuperseded)) {
            return IntStream.empty();
        }
        BitSet excluded = (BitSet) completed.clone();
        running.keySet().forEach(excluded::set);
        attemptsByCommand.keySet().stream()
                .filter(index -> attemptsOf(index).hasReachedLimit())
                .forEach(excluded::set);
        return IntStream.iterate(
                        excluded.nextClearBit(0),
                        index -> index < commands.size(),
                        index -> excluded.nextClearBit(index + 1))
                .filter(index -> liveNodes.containsAll(commandAt(index).nodes()))
                .limit(MAX_STARTABLE_LISTED);
    }

    /** Returns the down nodes that some incomplete command needs. */
    Set<String> findRequiredDownNodes(Set<String> liveNodes) {
        Set<String> downNodes = new TreeSet<>();
        IntStream.range(0, commands.size())
                .filter(index -> !completed.get(index))
                .forEach(index -> downNodes.addAll(commandAt(index).nodes()));
        downNodes.removeAll(liveNodes);
        return downNodes;
    }

    void markRunning(int index, RunningRepair repair) {
        running.put(index, repair);
    }

    /** Removes the command from the running ones without a result, so that it can be started again. */
    void markNotRunning(int index) {
        running.remove(index);
    }

    void markCompleted(int index) {
        running.remove(index);
        attemptsByCommand.remove(index);
        completed.set(index);
    }

    RepairAttempts attemptsOf(int index) {
        return attemptsByCommand.getOrDefault(index, RepairAttempts.NONE);
    }

    void setAttempts(int index, RepairAttempts attempts) {
        attemptsByCommand.put(index, attempts);
    }

    /** Resets the commands that have failed too often, so that a retry of the step starts them again. */
    void resetExhaustedAttempts() {
        attemptsByCommand.values().removeIf(RepairAttempts::hasReachedLimit);
    }

    /** Marks the commands that involve this node as pending again, because it is new or has missed writes. */
    void reopenCommandsOf(String node) {
        running.keySet().removeIf(index -> commandAt(index).nodes().contains(node));
        completed.stream()
                .filter(index -> commandAt(index).nodes().contains(node))
                .forEach(completed::clear);
    }

    boolean isComplete() {
        return completed.cardinality() == commands.size();
    }

    /**
     * Returns the last error of a repair command that has used up its attempts. The result is empty as long as any
     * command is running or can still be tried.
     */
    Optional<String> findFinalFailure() {
        boolean canProgress = !running.isEmpty()
                || IntStream.range(0, commands.size())
                        .anyMatch(index ->
                                !completed.get(index) && !attemptsOf(index).hasReachedLimit());
        return canProgress
                ? Optional.empty()
                : attemptsByCommand.values().stream()
                        .filter(RepairAttempts::hasReachedLimit)
                        .findFirst()
                        .map(attempts -> attempts.lastFailure()
                                + (attempts.haveTablesChanged() ? " (its tables have changed meanwhile)" : ""));
    }

    /** Returns one part for each node that coordinates a running command, so that a stall names it. */
    List<Progress.Part> describeCoordinators() {
        return running.keySet().stream()
                .map(index -> commandAt(index).coordinator())
                .distinct()
                .sorted()
                .map(node -> new Progress.Part(node, "repairs", OptionalDouble.empty()))
                .toList();
    }

    int countRanges() {
        return commands.stream().mapToInt(command -> command.ranges().size()).sum();
    }
}

package io.convoy.cassandra.verify;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Tracks, during one poll, which repair commands of a keyspace are pending, running, failed or completed. */
final class RepairLedger {

    /** A limit that still leaves enough candidates to keep all nodes busy. */
    private static final int MOST_OPEN = 2_000;

    private final String ring;
    private final RepairSize size;
    private final List<RepairCommand> commands;
    private final BitSet ended;
    private final Map<Integer, RunningRepair> running;
    private final Map<Integer, RepairTries> tries;

    /**
     * Creates the ledger for a keyspace's commands.
     *
     * @param placementFingerprint identifies the ring and the keyspace's replica placement
     * @param size the size estimate with which the commands were created
     * @param previousProgress the stored progress; it is ignored if its fingerprint differs
     */
    RepairLedger(String ring, RepairSize size, List<RepairCommand> commands, Optional<KeyspaceRepair> before) {
        Optional<KeyspaceRepair> known = before.filter(repair -> repair.ring().equals(ring));
        this.ring = ring;
        this.size = size;
        this.commands = commands;
        this.ended = known.map(repair -> IndexRuns.read(repair.ended())).orElseGet(BitSet::new);
        this.running = new TreeMap<>(known.map(KeyspaceRepair::running).orElse(Map.of()));
        this.tries = new TreeMap<>(known.map(KeyspaceRepair::tries).orElse(Map.of()));
    }

    /** Returns the progress to store for the next poll. */
    KeyspaceRepair memory() {
        return new KeyspaceRepair(ring, size, commands.size(), IndexRuns.write(ended), running, tries);
    }

    List<RepairCommand> commands() {
        return commands;
    }

    RepairCommand command(int number) {
        return commands.get(number);
    }

    Map<Integer, RunningRepair> running() {
        return Map.copyOf(running);
    }

    /** Returns the indexes of the first commands that could start now. */
    List<Integer> open(Set<String> live) {
        return IntStream.range(0, commands.size())
                .filter(number -> !ended.get(number) && !running.containsKey(number))
                .filter(number -> !tries(number).exhausted())
                .filter(number -> live.containsAll(command(number).nodes()))
                .limit(MOST_OPEN)
                .boxed()
                .toList();
    }

    /** Returns the down nodes that some incomplete command needs. */
    Set<String> missing(Set<String> live) {
        Set<String> missing = new TreeSet<>();
        IntStream.range(0, commands.size())
                .filter(number -> !ended.get(number))
                .forEach(number -> missing.addAll(command(number).nodes()));
        missing.removeAll(live);
        return missing;
    }

    void began(int number, RunningRepair repair) {
        running.put(number, repair);
    }

    /** Removes the command from the running ones without a result, so that it can be started again. */
    void lost(int number) {
        running.remove(number);
    }

    void end(int number) {
        running.remove(number);
        tries.remove(number);
        ended.set(number);
    }

    RepairTries tries(int number) {
        return tries.getOrDefault(number, RepairTries.NONE);
    }

    void tried(int number, RepairTries made) {
        tries.put(number, made);
    }

    /** Resets the commands that have failed too often, so that a retry of the step starts them again. */
    void forgive() {
        tries.values().removeIf(RepairTries::exhausted);
    }

    /**
     * Marks every completed command that involved this node as pending, because the node has missed writes for which no
     * hints are kept.
     */
    void reopen(String node) {
        ended.stream().filter(number -> command(number).nodes().contains(node)).forEach(ended::clear);
    }

    boolean isComplete() {
        return ended.cardinality() == commands.size();
    }

    /** Returns the reason why a command failed too often, but only once no other command can make progress. */
    Optional<String> failure() {
        boolean goesOn = !running.isEmpty()
                || IntStream.range(0, commands.size())
                        .anyMatch(number -> !ended.get(number) && !tries(number).exhausted());
        return goesOn
                ? Optional.empty()
                : tries.values().stream()
                        .filter(RepairTries::exhausted)
                        .findFirst()
                        .map(made -> made.why() + (made.tablesChanged() ? " (its tables have changed meanwhile)" : ""));
    }

    int ranges() {
        return commands.stream().mapToInt(command -> command.ranges().size()).sum();
    }
}

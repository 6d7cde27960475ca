package io.convoy.cassandra.verify;

import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.ring.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Starts repair commands on the nodes, as many at a time as {@link RepairLoadTracker} admits, and polls their status.
 *
 * <p>A command is started again if its coordinator restarted. A failed command is retried a few times, because
 * applications may create and drop tables during a repair. Cassandra forgets a command's status after a day; such a
 * command counts as running for as long as the node is still working on it.
 */
final class RepairExecution {

    /** The maximum number of commands that one poll starts. */
    private static final int MOST_BEGUN = 64;

    private final ClusterConnections link;
    private final Executor threads;
    private final RepairCommand.Kind kind;
    private final Set<String> datacenters;
    private final List<String> only;
    private final Map<String, String> tables = new HashMap<>();

    /**
     * The commands that failed in this poll. They are retried only in the next one, when short-lived tables have had
     * time to change.
     */
    private final Set<Entry> failed = new HashSet<>();

    /** A completed command and the status text that its coordinator reported. */
    record Ended(RepairCommand command, String words) {}

    /** Identifies a command by its ledger and its index. */
    private record Entry(RepairLedger ledger, int number) {

        RepairCommand command() {
            return ledger.command(number);
        }
    }

    /**
     * The status that a coordinator reports for a command. At most one component is present; all are empty if the node
     * does not know the command.
     */
    private record Answer(Optional<RunningRepair> running, Optional<String> result, Optional<String> failure) {

        static final Answer LOST = new Answer(Optional.empty(), Optional.empty(), Optional.empty());

        static Answer runs(RunningRepair repair) {
            return new Answer(Optional.of(repair), Optional.empty(), Optional.empty());
        }

        static Answer ended(String words) {
            return new Answer(Optional.empty(), Optional.of(words), Optional.empty());
        }

        static Answer failed(String why) {
            return new Answer(Optional.empty(), Optional.empty(), Optional.of(why));
        }
    }

    /**
     * Creates a runner for one poll.
     *
     * @param tableFilter the tables to repair; empty means all
     */
    RepairExecution(
            ClusterConnections link,
            Executor threads,
            RepairCommand.Kind kind,
            Set<String> datacenters,
            List<String> only) {
        this.link = link;
        this.threads = threads;
        this.kind = kind;
        this.datacenters = datacenters;
        this.only = only;
    }

    /**
     * Polls the running commands, starts further ones within the limits, and returns those that have completed.
     *
     * @param liveNodes the nodes that are up; a command starts only if all of its nodes are
     * @param maxRunning the maximum number of running commands; a limit of one leaves the cluster to its clients
     *     between commands
     */
    List<Ended> advance(List<RepairLedger> ledgers, Set<String> live, int most) {
        List<Ended> ended = new ArrayList<>();
        List<Entry> running = running(ledgers);
        settle(running, ask(running, this::follow), ended);
        tables.clear();
        List<Entry> next = next(ledgers, live, most);
        next.forEach(entry -> entry.ledger()
                .tried(entry.number(), entry.ledger().tries(entry.number()).saw(tables(entry))));
        settle(next, ask(next, this::begin), ended);
        return ended;
    }

    private static List<Entry> running(List<RepairLedger> ledgers) {
        return ledgers.stream()
                .flatMap(ledger -> ledger.running().keySet().stream().map(number -> new Entry(ledger, number)))
                .toList();
    }

    private List<Entry> next(List<RepairLedger> ledgers, Set<String> live, int most) {
        NodeLoads loads = new NodeLoads();
        List<Entry> running = running(ledgers);
        running.forEach(entry -> loads.add(entry.command()));
        int room = Math.min(MOST_BEGUN, most - running.size());
        List<Entry> next = new ArrayList<>();
        for (RepairLedger ledger : ledgers) {
            for (int number : ledger.open(live)) {
                if (next.size() < room
                        && !failed.contains(new Entry(ledger, number))
                        && loads.admit(ledger.command(number))) {
                    loads.add(ledger.command(number));
                    next.add(new Entry(ledger, number));
                }
            }
        }
        return next;
    }

    /**
     * Queries the coordinators and returns the statuses by position in {@code entries}. A node that does not answer is
     * queried again in the next poll.
     */
    private Map<Integer, Answer> ask(List<Entry> entries, java.util.function.Function<Entry, Answer> question) {
        Map<String, Entry> byName = new LinkedHashMap<>();
        entries.forEach(entry -> byName.put(String.valueOf(byName.size()), entry));
        Map<Integer, Answer> answers = new HashMap<>();
        NodeAnswers.ask(
                        byName.keySet(),
                        name -> question.apply(
                                Optional.ofNullable(byName.get(name)).orElseThrow()),
                        threads)
                .given()
                .forEach((name, answer) -> answers.put(Integer.valueOf(name), answer));
        return answers;
    }

    private Answer follow(Entry entry) {
        StorageService node = link.jmx(entry.command().coordinator());
        RunningRepair repair = Optional.ofNullable(entry.ledger().running().get(entry.number()))
                .orElseThrow();
        if (node.startedAt() != repair.nodeStarted()) {
            return Answer.LOST;
        }
        List<String> status = node.repairStatus(repair.number());
        if (status.isEmpty()) {
            return node.isRepairing(repair.number()) ? Answer.runs(repair) : Answer.LOST;
        }
        return switch (status.get(0)) {
            case "COMPLETED" -> Answer.ended(String.join("\n", status.subList(1, status.size())));
            case "FAILED" -> Answer.failed(String.join("; ", status.subList(1, status.size())));
            default -> Answer.runs(repair);
        };
    }

    private Answer begin(Entry entry) {
        RepairCommand command = entry.command();
        StorageService node = link.jmx(command.coordinator());
        long started = node.startedAt();
        try {
            int number = node.repair(command.keyspace(), command.options(kind, datacenters, only));
            return number == 0
                    ? Answer.ended(PreviewReport.NOTHING_TO_DO)
                    : Answer.runs(new RunningRepair(number, started));
        } catch (NodeRefusedException e) {
            return Answer.failed(String.valueOf(e.getMessage()));
        }
    }

    private void settle(List<Entry> entries, Map<Integer, Answer> answers, List<Ended> ended) {
        answers.forEach((index, answer) -> {
            Entry entry = entries.get(index);
            entry.ledger().lost(entry.number());
            answer.running().ifPresent(repair -> entry.ledger().began(entry.number(), repair));
            answer.result().ifPresent(words -> end(entry, words, ended));
            answer.failure().ifPresent(why -> failed(entry, why, ended));
        });
    }

    private static void end(Entry entry, String words, List<Ended> ended) {
        entry.ledger().end(entry.number());
        ended.add(new Ended(entry.command(), words));
    }

    private void failed(Entry entry, String why, List<Ended> ended) {
        RepairTries made =
                entry.ledger().tries(entry.number()).saw(tables(entry)).failed(why);
        entry.ledger().tried(entry.number(), made);
        failed.add(entry);
        if (made.exhausted() && made.tablesChanged() && kind == RepairCommand.Kind.PREVIEW) {
            end(entry, PreviewReport.TABLES_CHANGED, ended);
        }
    }

    /**
     * Returns a digest of the keyspace's current tables. It is read at most once while polling commands and once while
     * starting new ones.
     */
    private String tables(Entry entry) {
        return tables.computeIfAbsent(entry.command().keyspace(), keyspace -> Schema.tablesOf(link.anyCql(), keyspace));
    }
}

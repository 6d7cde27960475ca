package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.model.Allowance;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.Schema;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.CheckFiles;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Finds damaged SSTables before they are copied. A rebuild streams whole files without verifying them, and up to
 * Cassandra 5.0.9 the receiver does not verify them either (CASSANDRA-21694). Damage on one disk would therefore be
 * copied to a second.
 */
@Singleton
public final class CheckFilesHandler implements StepHandler<CheckFiles, CheckedFiles> {

    private static final Duration BUDGET = Duration.ofSeconds(3);
    private static final Duration SOON = Duration.ofMillis(300);
    private static final Duration LATER = Duration.ofSeconds(5);

    private final CassandraConnections links;
    private final Map<ClusterConnections, Map<String, FileCheck>> checks =
            Collections.synchronizedMap(new WeakHashMap<>());

    public CheckFilesHandler(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public Class<CheckFiles> stepType() {
        return CheckFiles.class;
    }

    @Override
    public Class<CheckedFiles> memoryType() {
        return CheckedFiles.class;
    }

    @Override
    public Outcome advance(CheckFiles step, StepContext context, StepMemory<CheckedFiles> memory) {
        ClusterConnections link = links.to(context.cluster());
        Ring ring = Ring.of(link);
        List<Peer> nodes = ring.in(step.datacenter());
        NavigableSet<String> keyspaces =
                new TreeSet<>(Schema.replications(link.anyCql()).keySet());
        keyspaces.retainAll(new HashSet<>(step.keyspaces()));
        Map<String, String> upTo =
                new TreeMap<>(memory.get().orElse(CheckedFiles.NONE).upTo());
        Set<String> live = GossipView.ofAny(ring.addresses(), link).live();

        Map<String, FileCheck.Stand> stands = goOn(link, nodes, keyspaces, upTo, live);
        nodes.forEach(node -> {
            FileCheck.Stand stand = stands.get(node.address());
            if (stand != null) {
                upTo.put(node.hostId(), stand.upTo());
            }
        });
        memory.set(new CheckedFiles(upTo));
        return outcome(step, nodes, keyspaces, upTo, stands);
    }

    /** Advances the file checks on one rack at a time, so that the replicas in the other racks keep serving clients. */
    private Map<String, FileCheck.Stand> goOn(
            ClusterConnections link,
            List<Peer> nodes,
            NavigableSet<String> keyspaces,
            Map<String, String> upTo,
            Set<String> live) {
        Map<String, FileCheck> known = checks.computeIfAbsent(link, ignored -> new ConcurrentHashMap<>());
        List<Peer> open = nodes.stream()
                .filter(node -> live.contains(node.address()))
                .filter(node -> keyspaces.higher(upTo.getOrDefault(node.hostId(), "")) != null)
                .toList();
        Allowance allowance = link.allowance(live, links.threads());
        List<String> busy = nextRack(open).stream()
                .limit(allowance.of(nodes.size()))
                .map(Peer::address)
                .toList();
        Map<String, String> from =
                open.stream().collect(Collectors.toMap(Peer::address, node -> upTo.getOrDefault(node.hostId(), "")));
        long deadline = System.nanoTime() + BUDGET.toNanos();
        return NodeAnswers.ask(
                        busy,
                        address -> known.computeIfAbsent(
                                        address,
                                        ignored -> new FileCheck(
                                                () -> link.jmx(address),
                                                () -> new NodeViews(link.cql(address)).checksFiles()))
                                .goOn(from.getOrDefault(address, ""), keyspaces, !allowance.clientsWait(), deadline),
                        links.threads())
                .given();
    }

    /** Returns the nodes of the first rack that still has files to check. */
    static List<Peer> nextRack(List<Peer> open) {
        Optional<String> rack = open.stream().map(Peer::rack).min(Comparator.naturalOrder());
        return open.stream()
                .filter(node -> rack.equals(Optional.of(node.rack())))
                .toList();
    }

    private static Outcome outcome(
            CheckFiles step,
            List<Peer> nodes,
            NavigableSet<String> keyspaces,
            Map<String, String> upTo,
            Map<String, FileCheck.Stand> stands) {
        List<String> damaged = objections(stands, true);
        List<String> unknown = objections(stands, false);
        if (damaged.isEmpty() && !unknown.isEmpty()) {
            return Outcome.retry("Files of " + step.datacenter() + " could not be checked: "
                    + String.join("; ", unknown) + ". What was whole is not checked again");
        }
        if (!damaged.isEmpty()) {
            return Outcome.giveUp("Files of " + step.datacenter() + " are damaged: "
                    + String.join("; ", damaged)
                    + ". None of them has been copied. On a node with a damaged file run 'nodetool scrub KEYSPACE"
                    + " TABLE', then 'nodetool repair --full KEYSPACE TABLE', which brings back what scrub had to"
                    + " leave out; then retry. What was whole is not checked again");
        }
        long all = (long) nodes.size() * keyspaces.size();
        long done = nodes.stream()
                .mapToLong(node -> keyspaces
                        .headSet(upTo.getOrDefault(node.hostId(), ""), true)
                        .size())
                .sum();
        if (done == all) {
            return Outcome.done("All files of " + Plurals.format(keyspaces.size(), "keyspace") + " on "
                    + Plurals.format(nodes.size(), "node") + " of " + step.datacenter()
                    + " have the checksums that were written with them");
        }
        return new Outcome.Waiting(
                Progress.of(
                        "Files of " + done + " of " + all + " keyspaces, counted on each node, have been checked",
                        (double) done / all,
                        List.of()),
                stands.isEmpty() ? LATER : SOON);
    }

    private static List<String> objections(Map<String, FileCheck.Stand> stands, boolean lasting) {
        return stands.entrySet().stream()
                .flatMap(node -> node.getValue().objection().stream()
                        .filter(objection -> objection.lasting() == lasting)
                        .map(objection -> node.getKey() + ", " + objection.words()))
                .toList();
    }
}

package io.convoy.cassandra.planning;

import io.convoy.base.ByteSize;
import io.convoy.base.DurationText;
import io.convoy.cassandra.model.Member;
import io.convoy.cassandra.preflight.ClusterMigration;
import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.preflight.PlanningPolicy;
import io.convoy.cassandra.preflight.RingChecks;
import io.convoy.cassandra.ring.Topology;
import io.convoy.inventory.model.Datacenter;
import io.convoy.plan.model.Fact;
import io.convoy.plan.model.Fact.Weight;
import io.convoy.plan.model.PlannedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Collects the facts about a cluster that a plan relies on. Tables are not included, because customers' jobs create and
 * drop them constantly. Values that change in normal operation are left out or rounded.
 */
public final class PlanFacts {

    private static final String NODE = "node.";
    private static final String KEYSPACE = "keyspace.";
    private static final String REPLICATION = ".replication";

    private PlanFacts() {}

    static List<Fact> of(ClusterMigration all, PlanningPolicy policy) {
        DatacenterMigration move = all.first();
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact("observed", move.observed().isPresent() ? "yes" : "no", Weight.BINDING));
        all.moves().forEach(each -> target(each, facts));
        move.clientsQuiet()
                .ifPresent(quiet -> facts.add(new Fact("clients.quiet", DurationText.format(quiet), Weight.BINDING)));
        move.observed().ifPresent(topology -> {
            software(move, topology, facts);
            members(move, facts);
            all.moves().forEach(each -> data(each, facts));
            keyspaces(topology, facts);
            if (move.hasTransactions()) {
                facts.add(new Fact("clients.transactions", "lightweight transactions", Weight.BINDING));
            }
            if (!move.sourceSettings().requiresLogin()) {
                facts.add(new Fact("cluster.authentication", "none", Weight.BINDING));
                return;
            }
            if (move.hasDatacenterLimits()) {
                facts.add(new Fact("cluster.network_authorizer", "CassandraNetworkAuthorizer", Weight.BINDING));
            }
            String superuser = policy.superuser();
            facts.add(new Fact(
                    "superuser." + superuser,
                    topology.superusers().contains(superuser) ? "present" : "absent",
                    Weight.REVIEW));
        });
        return List.copyOf(facts);
    }

    /** Returns whether the plan was made from an observed cluster rather than from the inventory alone. */
    public static boolean haveSeenTheCluster(List<Fact> facts) {
        return facts.stream()
                .anyMatch(fact -> fact.name().equals("observed") && fact.value().equals("yes"));
    }

    /** Returns the datacenter and rack of each observed node, by address. */
    public static Map<String, String> nodes(List<Fact> facts) {
        return named(facts, NODE, "");
    }

    /** Returns the replication of each observed keyspace, by name. */
    public static Map<String, String> replications(List<Fact> facts) {
        return named(facts, KEYSPACE, REPLICATION);
    }

    private static Map<String, String> named(List<Fact> facts, String prefix, String suffix) {
        return facts.stream()
                .filter(fact -> fact.name().startsWith(prefix) && fact.name().endsWith(suffix))
                .collect(Collectors.toMap(
                        fact -> fact.name()
                                .substring(prefix.length(), fact.name().length() - suffix.length()),
                        Fact::value));
    }

    private static void target(DatacenterMigration move, List<Fact> facts) {
        Datacenter target = move.target();
        String place = target.provider() + " " + target.region();
        String role = move.replaces() ? "replaces " + move.source() : "beside " + move.source();
        facts.add(new Fact("target." + target.name(), role + ", " + place, Weight.BINDING));
        TreeMap<String, List<PlannedNode>> racks = move.targetNodes().stream()
                .collect(Collectors.groupingBy(PlannedNode::rack, TreeMap::new, Collectors.toList()));
        racks.forEach((rack, nodes) ->
                facts.add(new Fact("target." + target.name() + "." + rack, described(nodes), Weight.BINDING)));
    }

    private static String described(List<PlannedNode> nodes) {
        return nodes.stream().map(PlanFacts::described).collect(Collectors.joining(", "));
    }

    private static String described(PlannedNode node) {
        return node.name()
                + node.address().map(address -> " " + address).orElse("")
                + node.nodeSize().map(size -> " " + size).orElse("");
    }

    private static void software(DatacenterMigration move, Topology topology, List<Fact> facts) {
        facts.add(new Fact("cluster.name", topology.clusterName(), Weight.BINDING));
        facts.add(new Fact("cluster.partitioner", topology.partitioner(), Weight.BINDING));
        facts.add(new Fact("cluster.snitch", topology.snitch(), Weight.BINDING));
        String versions =
                move.members().map(Member::version).distinct().sorted().collect(Collectors.joining(", "));
        facts.add(new Fact("cluster.versions", versions, Weight.REVIEW));
        boolean agreed = RingChecks.heldVersions(topology).size() == 1;
        facts.add(new Fact("cluster.schema", agreed ? "one version" : "several versions", Weight.INFORMATIVE));
    }

    private static void members(DatacenterMigration move, List<Fact> facts) {
        move.members()
                .map(member ->
                        new Fact(NODE + member.address(), member.datacenter() + " " + member.rack(), Weight.BINDING))
                .forEach(facts::add);
    }

    private static void data(DatacenterMigration move, List<Fact> facts) {
        ByteSize data = move.data();
        facts.add(new Fact("data." + move.source(), "at most " + data, Weight.INFORMATIVE));
    }

    private static void keyspaces(Topology topology, List<Fact> facts) {
        topology.keyspaces().stream()
                .map(keyspace -> new Fact(
                        KEYSPACE + keyspace.name() + REPLICATION,
                        keyspace.replication().toString(),
                        Weight.BINDING))
                .forEach(facts::add);
    }
}

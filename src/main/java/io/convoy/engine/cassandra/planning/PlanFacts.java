package io.convoy.engine.cassandra.planning;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.preflight.CassandraClusterMigration;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.preflight.RingChecks;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.Datacenter;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.Fact.Weight;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.PlannedStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Collects the facts of a plan: the cluster properties that it relies on, such as nodes and replication. They are
 * compared with the cluster later to detect that the plan is stale. Tables are not included, because customers' jobs
 * create and drop them constantly. Values that change in normal operation are left out or rounded.
 *
 * <p>A fact's weight is the effect of a change on an approved plan: INFORMATIVE has none, REVIEW requires a new
 * approval, and BINDING requires a new plan.
 */
public final class PlanFacts {

    private static final String NODE_PREFIX = "node.";
    private static final String KEYSPACE_PREFIX = "keyspace.";
    private static final String REPLICATION_SUFFIX = ".replication";
    private static final String SUPERSEDES_SUFFIX = ".supersedes";

    private PlanFacts() {}

    static List<Fact> collectFacts(CassandraClusterMigration clusterMigration, PlanningPolicy policy) {
        DatacenterMigration migration = clusterMigration.firstMigration();
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact("observed", migration.observedTopology().isPresent() ? "yes" : "no", Weight.BINDING));
        clusterMigration
                .datacenterMigrations()
                .forEach(datacenterMigration -> addTargetFacts(datacenterMigration, facts));
        migration
                .clientQuietPeriod()
                .ifPresent(quiet -> facts.add(new Fact("clients.quiet", DurationText.format(quiet), Weight.BINDING)));
        migration.observedTopology().ifPresent(topology -> {
            addSoftwareFacts(migration, topology, facts);
            addMemberFacts(migration, facts);
            clusterMigration
                    .datacenterMigrations()
                    .forEach(datacenterMigration -> addDataSizeFact(datacenterMigration, facts));
            addKeyspaceFacts(topology, facts);
            if (migration.hasTransactions()) {
                facts.add(new Fact("clients.transactions", "lightweight transactions", Weight.BINDING));
            }
            if (!migration.sourceSettings().requiresLogin()) {
                facts.add(new Fact("cluster.authentication", "none", Weight.BINDING));
                return;
            }
            if (migration.restrictsRolesByDatacenter()) {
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

    /**
     * Names each node whose host id the plan knows by its address in the plan. Another node at such an address is named
     * by its host id, so that it counts as a change.
     */
    public static List<Fact> withPlannedAddresses(List<Fact> facts, List<RingMember> members, ChangePlan plan) {
        Map<String, String> plannedAddresses = new HashMap<>();
        for (PlannedStep step : plan.steps()) {
            if (step.apply() instanceof CassandraStep.DecommissionNode node) {
                node.hostId().ifPresent(hostId -> plannedAddresses.put(hostId, node.address()));
            }
        }
        Map<String, String> names = new HashMap<>();
        for (RingMember member : members) {
            String ownName = plannedAddresses.containsValue(member.address()) ? member.hostId() : member.address();
            names.put(
                    NODE_PREFIX + member.address(),
                    NODE_PREFIX + plannedAddresses.getOrDefault(member.hostId(), ownName));
        }
        return facts.stream()
                .map(fact -> new Fact(names.getOrDefault(fact.name(), fact.name()), fact.value(), fact.weight()))
                .toList();
    }

    /** Returns whether the plan was made from an observed cluster rather than from the inventory alone. */
    public static boolean wasClusterObserved(List<Fact> facts) {
        return facts.stream()
                .anyMatch(fact -> fact.name().equals("observed") && fact.value().equals("yes"));
    }

    /** Returns the datacenter and rack of each observed node, by address. */
    public static Map<String, String> extractNodes(List<Fact> facts) {
        return extractByName(facts, NODE_PREFIX, "");
    }

    /** Returns the replication of each observed keyspace, by name. */
    public static Map<String, String> extractReplications(List<Fact> facts) {
        return extractByName(facts, KEYSPACE_PREFIX, REPLICATION_SUFFIX);
    }

    /** Returns, for each amended keyspace, the id of the last step whose replication its fact supersedes. */
    public static Map<String, String> extractSupersededSteps(List<Fact> facts) {
        return extractByName(facts, KEYSPACE_PREFIX, SUPERSEDES_SUFFIX);
    }

    public static String nameNode(String address) {
        return NODE_PREFIX + address;
    }

    public static String nameReplication(String keyspace) {
        return KEYSPACE_PREFIX + keyspace + REPLICATION_SUFFIX;
    }

    public static String nameSupersededStep(String keyspace) {
        return KEYSPACE_PREFIX + keyspace + SUPERSEDES_SUFFIX;
    }

    private static Map<String, String> extractByName(List<Fact> facts, String prefix, String suffix) {
        return facts.stream()
                .filter(fact -> fact.name().startsWith(prefix) && fact.name().endsWith(suffix))
                .collect(Collectors.toMap(
                        fact -> fact.name()
                                .substring(prefix.length(), fact.name().length() - suffix.length()),
                        Fact::value));
    }

    private static void addTargetFacts(DatacenterMigration migration, List<Fact> facts) {
        Datacenter target = migration.target();
        String location = target.provider() + " " + target.region();
        String role = migration.replacesSource() ? "replaces " + migration.source() : "beside " + migration.source();
        facts.add(new Fact("target." + target.name(), role + ", " + location, Weight.BINDING));
        TreeMap<String, List<PlannedNode>> racks = migration.targetNodes().stream()
                .collect(Collectors.groupingBy(PlannedNode::rack, TreeMap::new, Collectors.toList()));
        racks.forEach((rack, nodes) ->
                facts.add(new Fact("target." + target.name() + "." + rack, describeNodes(nodes), Weight.BINDING)));
    }

    private static String describeNodes(List<PlannedNode> nodes) {
        return nodes.stream().map(PlanFacts::describeNode).collect(Collectors.joining(", "));
    }

    private static String describeNode(PlannedNode node) {
        return node.name()
                + node.address().map(address -> " " + address).orElse("")
                + node.nodeSize().map(size -> " " + size).orElse("");
    }

    private static void addSoftwareFacts(DatacenterMigration migration, Topology topology, List<Fact> facts) {
        facts.add(new Fact("cluster.name", topology.clusterName(), Weight.BINDING));
        facts.add(new Fact("cluster.partitioner", topology.partitioner(), Weight.BINDING));
        facts.add(new Fact("cluster.snitch", topology.snitch(), Weight.BINDING));
        String versions =
                migration.members().map(RingMember::version).distinct().sorted().collect(Collectors.joining(", "));
        facts.add(new Fact("cluster.versions", versions, Weight.REVIEW));
        boolean hasSchemaAgreement =
                RingChecks.groupNodesBySchemaVersion(topology).size() == 1;
        facts.add(new Fact(
                "cluster.schema", hasSchemaAgreement ? "one version" : "several versions", Weight.INFORMATIVE));
    }

    private static void addMemberFacts(DatacenterMigration migration, List<Fact> facts) {
        migration
                .members()
                .map(member -> new Fact(
                        NODE_PREFIX + member.address(), member.datacenter() + " " + member.rack(), Weight.BINDING))
                .forEach(facts::add);
    }

    private static void addDataSizeFact(DatacenterMigration migration, List<Fact> facts) {
        ByteSize dataSize = migration.volume().estimateDataSize();
        facts.add(new Fact("data." + migration.source(), "at most " + dataSize, Weight.INFORMATIVE));
    }

    private static void addKeyspaceFacts(Topology topology, List<Fact> facts) {
        topology.keyspaces().stream()
                .map(keyspace -> new Fact(
                        KEYSPACE_PREFIX + keyspace.name() + REPLICATION_SUFFIX,
                        keyspace.replication().toString(),
                        Weight.BINDING))
                .forEach(facts::add);
    }
}

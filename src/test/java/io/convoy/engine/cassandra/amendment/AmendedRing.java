package io.convoy.engine.cassandra.amendment;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.PlanFacts;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.probe.ExpectedKeyspaces;
import io.convoy.engine.cassandra.probe.ExpectedRing;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.replan.AmendedRun;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.FreezeSchema;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.ReleaseSchema;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Executes an amendable plan on a model of a ring, which fails the test if a step would lose or hide rows. */
public final class AmendedRing {

    final List<Peer> peers = new ArrayList<>();
    final Map<String, Replication> keyspaces = new TreeMap<>();
    final List<String> deletedAddresses = new ArrayList<>();
    public final AmendedRun run;

    /** The replicas that lack rows, and those that were not compared, as keyspace and datacenter. */
    private final Set<List<String>> unfilled = new HashSet<>();

    private final Set<List<String>> uncompared = new HashSet<>();
    private boolean isFrozen;

    public AmendedRing(ChangePlan plan, Cluster entry) {
        this(plan, entry, TestClusters.POLICY, 1L << 30);
    }

    AmendedRing(ChangePlan plan, Cluster entry, PlanningPolicy policy, long bytesPerNode) {
        PlanFacts.extractNodes(plan.facts())
                .forEach((address, place) -> addNode(address, place.split(" ", 2)[0], place.split(" ", 2)[1]));
        PlanFacts.extractReplications(plan.facts())
                .forEach((name, text) -> keyspaces.put(name, Replication.parse(text)));
        run = new AmendedRun(plan, entry, (planEditor, entryEditor) -> new ObservedCluster(
                        peers, keyspaces, Map.of(), List::of, (keyspace, datacenter) -> bytesPerNode)
                .amend(planEditor, entryEditor, AmendedRun.RESOLVER, policy));
    }

    void addNode(String address, String datacenter, String rack) {
        peers.add(new Peer(address, new Endpoint(address, 9042), "id-" + address, datacenter, rack, "5.0.9", "v1", 4));
    }

    void replaceNode(String address, String newAddress) {
        Peer old = peers.stream()
                .filter(peer -> peer.address().equals(address))
                .findFirst()
                .orElseThrow();
        peers.remove(old);
        addNode(newAddress, old.datacenter(), old.rack());
    }

    public void alter(String keyspace, Map<String, Integer> factors) {
        alter(keyspace, Replication.perDatacenter(factors));
    }

    private void alter(String keyspace, Replication replication) {
        Replication old =
                Objects.requireNonNullElse(keyspaces.put(keyspace, replication), Replication.perDatacenter(Map.of()));
        for (Datacenter datacenter : run.entry.newDatacenters()) {
            if (replication.replicasIn(datacenter.name()) > old.replicasIn(datacenter.name())
                    && !Keyspace.isSystem(keyspace)) {
                unfilled.add(List.of(keyspace, datacenter.name()));
                uncompared.add(List.of(keyspace, datacenter.name()));
            }
        }
    }

    void drop(String keyspace) {
        keyspaces.remove(keyspace);
        uncompared.removeIf(replicas -> replicas.get(0).equals(keyspace));
    }

    /** Executes the steps before the named one, or all if there is none. Convoy's own changes must never look like drift. */
    public AmendedRing runTo(String name) {
        while (!run.currentName().equals(name)) {
            Position position = run.position;
            assertNoDrift();
            position.findCurrentStep().ifPresent(this::execute);
            assertNoDrift();
            int next = position.step() + (position.direction() == RunState.Direction.FORWARD ? 1 : -1);
            if (next < 0 || next == position.plan().steps().size()) {
                break;
            }
            run.position = new Position(position.plan(), next, position.direction());
        }
        return this;
    }

    void finish() {
        runTo("");
    }

    private void assertNoDrift() {
        assertThat(Stream.of(
                                new ExpectedKeyspaces(run.position, Map.of()).findDifferences(keyspaces),
                                new ExpectedRing(run.position).findDifferences(peers),
                                run.draft(Optional.empty()).changes())
                        .flatMap(List::stream)
                        .toList())
                .as(run::currentName)
                .isEmpty();
    }

    private void execute(Step step) {
        boolean isForward = run.position.direction() == RunState.Direction.FORWARD;
        if (isForward && (step instanceof GeneralStep.Gate || step instanceof PointOfNoReturn)) {
            assertThat(uncompared).as(run.currentName()).isEmpty();
        } else if (step instanceof SetReplication change && keyspaces.containsKey(change.keyspace())) {
            if (run.currentName().startsWith("withdraw-")) {
                assertThat(uncompared).as(run.currentName()).noneMatch(replicas -> replicas.get(0)
                        .equals(change.keyspace()));
            }
            alter(change.keyspace(), change.replication());
        } else if (step instanceof FreezeSchema || step instanceof ReleaseSchema) {
            isFrozen = step instanceof FreezeSchema;
        } else if (step instanceof RebuildDatacenter joint) {
            for (RebuildDatacenter rebuild : joint.split().toList()) {
                assertThat(isFrozen).isTrue();
                assertThat(keyspaces).allSatisfy((name, replication) -> assertThat(
                                !rebuild.keyspaces().contains(name) || replication.replicasIn(rebuild.datacenter()) > 0)
                        .as(name)
                        .isTrue());
                rebuild.keyspaces().forEach(keyspace -> unfilled.remove(List.of(keyspace, rebuild.datacenter())));
            }
        } else if (step instanceof VerifyDatacenter verify) {
            verify.keyspaces().stream()
                    .map(keyspace -> List.of(keyspace, verify.datacenter()))
                    .filter(replicas -> !unfilled.contains(replicas))
                    .forEach(uncompared::remove);
        } else if (step instanceof JoinDatacenter join
                && peers.stream().noneMatch(peer -> peer.datacenter().equals(join.datacenter()))) {
            run.entry.newDatacenters().stream()
                    .filter(datacenter -> datacenter.name().equals(join.datacenter()))
                    .flatMap(datacenter -> datacenter.nodes(run.entry.name()).stream())
                    .forEach(node -> addNode(node.address().orElse(node.name()), join.datacenter(), node.rack()));
        } else if (step instanceof DecommissionNode node) {
            assertUnused(node.datacenter());
            peers.removeIf(peer -> peer.address().equals(node.address()));
        } else if (step instanceof LeaveDatacenter leave) {
            assertUnused(leave.datacenter());
            peers.removeIf(peer -> peer.datacenter().equals(leave.datacenter()));
        } else if (step instanceof RetireNodes retire) {
            assertThat(peers).noneMatch(peer -> peer.datacenter().equals(retire.datacenter()));
            retire.nodes().forEach(node -> node.address().ifPresent(deletedAddresses::add));
        }
    }

    private void assertUnused(String datacenter) {
        assertThat(keyspaces.entrySet())
                .as(run.currentName())
                .allMatch(keyspace -> Keyspace.isSystem(keyspace.getKey())
                        || keyspace.getValue().replicasIn(datacenter) == 0);
    }
}

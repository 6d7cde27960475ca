package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.guards.SimulatedCassandra.Node;
import io.convoy.engine.cassandra.guards.SimulatedCassandra.Write;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.ModelWorld;
import io.convoy.migration.execution.notes.BegunDeletion;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.DeliverHints;
import io.convoy.migration.plan.model.CassandraStep.FreezeSchema;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KubernetesStep.ClearCluster;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.migration.plan.model.KubernetesStep.DetachCluster;
import io.convoy.migration.plan.model.KubernetesStep.RetireCluster;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Executes a generated plan on a {@link SimulatedCassandra}, and injects the actions and mistakes of clients and
 * operators.
 */
final class CassandraWorld implements ModelWorld {

    /** The steps that neither move nor delete data. */
    private static final Set<String> STEPS_WITHOUT_EFFECT = Set.of(
            "preflight",
            "ensure-superuser",
            "drop-superuser",
            "check-files",
            "provision-nodes",
            "verify-settings",
            "check-ownership",
            "release-schema",
            "check-consistency",
            "check-empty-datacenter",
            "gate",
            "join-networks",
            "prove-no-clients",
            "finish-transactions",
            "point-of-no-return",
            "forget-rebuild",
            "check-seeds",
            "take-snapshot",
            "check-kubernetes",
            "keep-volumes",
            "pause-operators",
            "resume-operators",
            "copy-secrets",
            "delete-secrets",
            "apply-cluster",
            "await-cluster",
            "await-reaper",
            "scrape-metrics",
            "back-up-datacenter",
            "report-releases");

    private final SimulatedCassandra ring = new SimulatedCassandra();
    private final ChangePlan plan;
    private final Cluster cluster;
    private int currentStep;

    CassandraWorld(Cluster cluster, Topology topology, ChangePlan plan) {
        this.plan = plan;
        this.cluster = cluster;
        topology.members().forEach(member -> ring.nodes.add(new Node(member.address(), member.datacenter())));
        topology.keyspaces().forEach(keyspace -> ring.keyspaces.put(keyspace.name(), keyspace.replication()));
        listUserKeyspaces().forEach(keyspace -> ring.write(keyspace, ring.nodes.get(0))
                .holders
                .addAll(ring.listReplicatingDatacenters(keyspace)));
    }

    @Override
    public ChangePlan plan() {
        return plan;
    }

    @Override
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public List<DeletionGuard> guards() {
        return List.of(
                new ConversionGuard(ring),
                new DatacenterUseGuard(ring),
                new HintDeliveryGuard(ring),
                new LastPassGuard(ring),
                new ReplicationDriftGuard(ring));
    }

    @Override
    public boolean canBeSkipped(Step step) {
        return step instanceof VerifyDatacenter
                || step instanceof DeliverHints
                || step instanceof RepairKeyspace
                || step instanceof RebuildDatacenter;
    }

    @Override
    public void observePosition(Position position) {
        currentStep = position.step();
        ring.furthestStep = Math.max(ring.furthestStep, position.step());
    }

    @Override
    public Outcome pollStep(Step step, StepContext context, JsonStepMemory memory) {
        if (step instanceof VerifyDatacenter) {
            return new PlannedPasses(ring)
                    .check(new Position(plan, currentStep, context.direction()), context)
                    .orElseGet(Outcome::done);
        } else if (step instanceof FreezeSchema) {
            if (!LossLog.existsIn(context.notes())) {
                ring.beginLossLog(context.notes(), context.now());
            }
        } else if (step instanceof RepairKeyspace repair) {
            return ring.pollRepair(repair, context);
        } else if (step instanceof SetReplication change) {
            boolean movesReplicas = PlanQueries.findSteps(plan, RepairKeyspace.class)
                    .anyMatch(repair -> repair.keyspace().equals(change.keyspace()));
            ring.alterReplication(change.keyspace(), change.replication(), movesReplicas);
        } else if (step instanceof JoinDatacenter join) {
            IntStream.range(0, 3)
                    .forEach(number -> ring.nodes.add(new Node(join.datacenter() + "-" + number, join.datacenter())));
        } else if (step instanceof RebuildDatacenter rebuild) {
            rebuild.keyspaces()
                    .forEach(keyspace -> ring.copyWrites(keyspace, List.of(rebuild.source(), rebuild.datacenter())));
        } else if (step instanceof DeliverHints) {
            ring.deliverHints();
        } else if (!STEPS_WITHOUT_EFFECT.contains(step.tag())) {
            return applyDeletion(step, context);
        }
        return Outcome.done();
    }

    private Outcome applyDeletion(Step step, StepContext context) {
        if (step instanceof DecommissionNode node) {
            if (ring.listNodes(node.datacenter()).size() == 1) {
                ring.deleteData(node.datacenter());
            }
            ring.nodes.stream()
                    .filter(candidate -> candidate.peer.address().equals(node.address()))
                    .forEach(candidate -> candidate.isUp = false);
            ring.nodes.removeIf(candidate -> candidate.peer.address().equals(node.address()));
        } else if (step instanceof LeaveDatacenter leave) {
            ring.deleteData(leave.datacenter());
            ring.nodes.removeAll(ring.listNodes(leave.datacenter()));
        } else if (step instanceof RetireNodes retire) {
            ring.deleteData(retire.datacenter());
        } else if (step instanceof RetireCluster || step instanceof ClearCluster) {
            PlanQueries.listRetiredDatacenters(plan).forEach(ring::deleteData);
        } else if (step instanceof DetachCluster) {
            PlanQueries.listRetiredDatacenters(plan)
                    .forEach(retiredDatacenter -> ring.alterReplication(
                            "reaper_db", ring.replication("reaper_db").withoutDatacenter(retiredDatacenter), false));
        } else if (step instanceof DeleteCluster) {
            // The guards see this deletion half done: its pods are down but still in the ring.
            boolean isFirstPoll = PlanQueries.listNewDatacenters(plan).stream()
                    .flatMap(name -> ring.listNodes(name).stream())
                    .anyMatch(node -> !node.isDeleted);
            PlanQueries.listNewDatacenters(plan).forEach(ring::deleteData);
            BegunDeletion.save(context.notes(), context.step(), context.now());
            return isFirstPoll ? Outcome.waiting("deleting", Duration.ZERO) : Outcome.done();
        } else {
            throw new AssertionError("The model does not know " + step.tag());
        }
        return Outcome.done();
    }

    @Override
    public String injectFault(Random random, Position position) {
        List<Node> liveNodes = ring.nodes.stream().filter(node -> node.isUp).toList();
        if (liveNodes.isEmpty()) {
            return "none";
        }
        Node node = pickRandom(liveNodes, random);
        String keyspace = pickRandom(listUserKeyspaces(), random);
        return switch (random.nextInt(10)) {
            case 0 -> killNode(node, random.nextBoolean());
            case 1 -> createKeyspace(node, random.nextInt(4) == 0);
            case 2 -> extendReplication(keyspace, node);
            case 3, 4 -> writeLate(keyspace, node, "hinted") + ", and " + killNeighbour(node);
            default ->
                writeLate(
                        keyspace, node, pickRandom(List.of("replicated", "hinted", "abandoned", "forgotten"), random));
        };
    }

    /**
     * Permanently kills another node in the same datacenter. A real outage often causes both a backlog of hints and the
     * loss of a node.
     */
    private String killNeighbour(Node node) {
        return ring.listNodes(node.peer.datacenter()).stream()
                .filter(other -> !other.equals(node))
                .findFirst()
                .map(other -> killNode(other, true))
                .orElse("no node dies");
    }

    private static String killNode(Node node, boolean isPermanent) {
        node.isUp = false;
        node.isBroken = isPermanent;
        return node.peer.address() + " dies" + (isPermanent ? " for good" : "");
    }

    private String createKeyspace(Node node, boolean isSimple) {
        String name = "late" + ring.keyspaces.size();
        ring.keyspaces.put(
                name,
                isSimple ? TestClusters.simpleReplication(1) : TestClusters.perDatacenter(node.peer.datacenter(), 1));
        ring.write(name, node);
        return name + " is created in " + node.peer.datacenter();
    }

    /** Simulates another team that adds replicas in a datacenter that the plan does not touch, and writes there. */
    private String extendReplication(String keyspace, Node node) {
        String datacenter = node.peer.datacenter();
        if (PlanQueries.findSteps(plan, VerifyDatacenter.class)
                        .anyMatch(step ->
                                List.of(step.source(), step.datacenter()).contains(datacenter))
                || !ring.replication(keyspace).isPerDatacenter()) {
            return "none";
        }
        ring.alterReplication(keyspace, ring.replication(keyspace).withReplicas(datacenter, 2), false);
        ring.write(keyspace, node);
        return keyspace + " is extended to " + datacenter;
    }

    /**
     * Simulates a client write through a datacenter that clients may already use. The other datacenters may miss the
     * write.
     */
    private String writeLate(String keyspace, Node node, String defaultDelivery) {
        String datacenter = node.peer.datacenter();
        boolean isNotYetInUse = PlanQueries.findStepsFrom(plan, ring.furthestStep, VerifyDatacenter.class)
                .anyMatch(step -> step.again().isEmpty() && step.datacenter().equals(datacenter));
        boolean isSimple = !ring.replication(keyspace).isPerDatacenter();
        if (isNotYetInUse || (!isSimple && ring.replication(keyspace).replicasIn(datacenter) == 0)) {
            return "none";
        }
        Write write = ring.write(keyspace, node);
        List<String> otherDatacenters = ring.listReplicatingDatacenters(keyspace).stream()
                .filter(other -> !other.equals(datacenter))
                .toList();
        String delivery = keyspace.equals(SimulatedCassandra.COUNTERS) ? "dropped" : defaultDelivery;
        switch (delivery) {
            case "replicated" -> write.holders.addAll(otherDatacenters);
            case "hinted" -> {
                write.hintedFor.addAll(otherDatacenters);
                node.hintsWritten += otherDatacenters.size();
            }
            case "abandoned" ->
                ring.nodes.stream()
                        .filter(other -> !other.equals(node))
                        .forEach(other -> node.abandonedHints.merge(other.peer.address(), 1L, Long::sum));
            case "forgotten" -> node.restart();
            default -> {}
        }
        write.isUnrepaired = isSimple && (delivery.equals("abandoned") || delivery.equals("forgotten"));
        return "a write to " + keyspace + " through " + node.peer.address() + " is " + delivery;
    }

    @Override
    public void repairFaults(Random random) {
        ring.nodes.stream()
                .filter(node -> !node.isUp && !node.isBroken && !node.isDeleted)
                .forEach(Node::restart);
        if (random.nextBoolean()) {
            ring.deliverHints();
            listUserKeyspaces()
                    .forEach(keyspace -> ring.copyWrites(keyspace, ring.listReplicatingDatacenters(keyspace)));
        }
        if (random.nextBoolean()) {
            // The owners drop the keyspaces that they created during the run.
            ring.keyspaces.keySet().removeIf(keyspace -> keyspace.startsWith("late"));
            ring.writes.removeIf(write -> write.keyspace.startsWith("late"));
        }
    }

    @Override
    public List<String> findLostData(Set<String> acceptedLosses) {
        return ring.writes.stream()
                .filter(write -> write.holders.isEmpty())
                .filter(write -> acceptedLosses.stream().noneMatch(loss -> isCoveredBy(loss, write)))
                .map(write -> "a write to " + write.keyspace + " went with " + write.lostWith)
                .toList();
    }

    private static boolean isCoveredBy(String loss, Write write) {
        List<String> names = List.of(loss.split("[:@+]", -1));
        return switch (names.get(0)) {
            case "keyspace" -> names.contains(write.keyspace) && names.contains(write.lostWith);
            case "datacenter" -> names.contains(write.lostWith);
            case "hints" -> names.contains(write.lostWith) && !write.hintedFor.isEmpty();
            case "node" -> names.contains(write.coordinator.peer.address());
            case "replicas" -> names.contains(write.keyspace) && write.lostWith.equals(CassandraModelTest.BYSTANDER);
            case "unrepaired" -> names.contains(write.keyspace) && write.lostWith.equals(Replication.SIMPLE);
            default -> throw new AssertionError("The model does not know the loss " + loss);
        };
    }

    private List<String> listUserKeyspaces() {
        return ring.keyspaces.keySet().stream()
                .filter(keyspace -> !keyspace.startsWith("system_"))
                .toList();
    }

    private static <T> T pickRandom(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}

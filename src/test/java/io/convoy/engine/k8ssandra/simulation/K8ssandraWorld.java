package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.engine.k8ssandra.model.ResourceKind.VOLUME_CLAIM;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.execution.condition.K8ssandraCode;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.KubernetesStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.simulation.Beans;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.ConvoyFaults;
import io.convoy.simulation.search.Exemption;
import io.convoy.simulation.search.Fault;
import io.convoy.simulation.search.Harm;
import io.convoy.simulation.search.NodeHealth;
import io.convoy.simulation.search.World;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The world of a Cassandra move, with its nodes in the pods of two simulated Kubernetes sides. If the old nodes are machines, the old side stays empty. */
final class K8ssandraWorld implements World {
    /** The ring's faults that Kubernetes leaves as they are. The others replace or restart machines, which here only the operators do. */
    private static final Set<String> RING_FAULTS = Set.of(
            "isolate",
            "reboot",
            "crash",
            "power-failure",
            "partition",
            "truncate",
            "recreate-table",
            "create-keyspace",
            "drop-keyspace",
            "ask-for-permit",
            "stray-client");

    private final World cassandra;
    private final Site oldSite;
    private final Site newSite;
    private final ClusterOwners owners;
    private final KubernetesInvariants invariants;
    private Optional<SimulatedConvoy> server = Optional.empty();

    K8ssandraWorld(World cassandra, Site oldSite, Site newSite) {
        this.cassandra = cassandra;
        this.oldSite = oldSite;
        this.newSite = newSite;
        this.owners = new ClusterOwners(oldSite, newSite, cassandra.plan());
        this.invariants = new KubernetesInvariants(
                oldSite,
                newSite,
                !isFromMachines()
                        && Provisioning.of(cassandra.cluster()).keepOldData().isPresent());
    }

    @Override
    public void begin(SimulatedConvoy convoy) {
        server = Optional.of(convoy);
        cassandra.begin(convoy);
    }

    @Override
    public List<List<Fault>> listFaults(SimulatedConvoy convoy) {
        KubernetesFaults kubernetes = new KubernetesFaults(oldSite, newSite, convoy);
        Fault rollback = ConvoyFaults.named("rollback", convoy);
        if (isFromMachines()) {
            return listFaultsFromMachines(kubernetes, convoy);
        }
        return List.of(
                cassandra.listFaults(convoy).stream()
                        .flatMap(List::stream)
                        .filter(fault -> RING_FAULTS.contains(fault.name()))
                        .distinct()
                        .map(kubernetes::watch)
                        .toList(),
                Stream.concat(
                                Stream.concat(kubernetes.list().stream(), kubernetes.listAtStart().stream())
                                        .map(kubernetes::watch),
                                Stream.of(rollback))
                        .toList(),
                owners.listFaults(convoy),
                List.of(rollback, ConvoyFaults.named("kill-in-call", convoy)));
    }

    private boolean isFromMachines() {
        return cassandra.cluster().movesFromMachinesToKubernetes();
    }

    /** The old side has the faults of machines, and the new side those of Kubernetes. Both can have a node replaced. */
    private List<List<Fault>> listFaultsFromMachines(KubernetesFaults kubernetes, SimulatedConvoy convoy) {
        Map<String, Fault> onKubernetes = new LinkedHashMap<>();
        Stream.concat(kubernetes.list().stream(), owners.listFaults(convoy).stream())
                .filter(fault -> fault.parameters().contains(KubernetesFaults.SIDE))
                .forEach(fault -> onKubernetes.put(fault.name(), fault.with(KubernetesFaults.SIDE, "new")));
        Fault replacePod = Objects.requireNonNull(onKubernetes.remove("replace-node"));
        List<Fault> onRing = cassandra.listFaults(convoy).stream()
                .flatMap(List::stream)
                .map(fault -> {
                    if (fault.name().equals(replacePod.name())) {
                        return new Fault(
                                fault.name(),
                                fault.parameters(),
                                chosen -> (chosen.is(KubernetesFaults.SIDE, "old") ? fault : replacePod)
                                        .action()
                                        .accept(chosen),
                                fault.laterSteps());
                    }
                    return RING_FAULTS.contains(fault.name()) ? fault : fault.with(KubernetesFaults.SIDE, "old");
                })
                .map(kubernetes::watch)
                .toList();
        return List.of(
                onRing,
                onRing,
                Stream.concat(onKubernetes.values().stream(), kubernetes.listAtStart().stream())
                        .map(kubernetes::watch)
                        .toList(),
                List.of(ConvoyFaults.named("rollback", convoy), ConvoyFaults.named("kill-in-call", convoy)));
    }

    @Override
    public int weigh(Step step) {
        if (step instanceof KubernetesStep.ApplyCluster
                || step instanceof KubernetesStep.RebuildPods
                || step instanceof KubernetesStep.RebuildByOperator) {
            return 20;
        }
        return step instanceof KubernetesStep || step instanceof CassandraStep.DecommissionNode
                ? 4
                : cassandra.weigh(step);
    }

    /** What owners do to the resources matters most around the steps that change them. */
    @Override
    public int weigh(Step step, Fault fault) {
        if (Set.of(KubernetesFaults.REFUSE_PODS, KubernetesFaults.CLOSE_STORAGE_PORT)
                .contains(fault.name())) {
            return step instanceof KubernetesStep.ApplyCluster || step instanceof CassandraStep.LeaveDatacenter ? 1 : 0;
        }
        if (!ClusterOwners.FAULTS.contains(fault.name())) {
            return weigh(step);
        }
        return step instanceof KubernetesStep || step.waitsForOperator() ? 10 : 1;
    }

    @Override
    public Duration backOff(Duration waited) {
        return cassandra.backOff(waited);
    }

    @Override
    public void returnClients() {
        cassandra.returnClients();
    }

    @Override
    public boolean followRemedy(String message, SimulatedConvoy convoy) {
        if (message.contains(K8ssandraCode.SEPARATE_RING.definition().remedy())) {
            ConvoyFaults.named("rollback", convoy).action().accept(new Chosen(Map.of()));
            return true;
        }
        return owners.followRemedy(message) || cassandra.followRemedy(message, convoy);
    }

    @Override
    public void checkInvariants(boolean isConvoyUp) {
        invariants.check(server.orElseThrow());
        cassandra.checkInvariants(isConvoyUp);
    }

    @Override
    public List<String> listUnmovedClients() {
        return cassandra.listUnmovedClients();
    }

    @Override
    public Stream<Harm> listHarms() {
        return cassandra.listHarms();
    }

    @Override
    public void checkEnd(RunState end) {
        cassandra.checkEnd(end);
        invariants.checkOperatorsResumed();
        if (end instanceof RunState.RolledBack) {
            invariants.checkRolledBack();
        } else if (end instanceof RunState.Succeeded && !Exemption.REAPPLIED_TOO_LATE.applyIf(owners.hasActedTooLate)) {
            invariants.checkMoved();
            if (invariants.mustKeepOldData) {
                new OldDataRelease(oldSite, invariants, server.orElseThrow(), plan()).run();
            }
            invariants.checkGone(oldSite, VOLUME_CLAIM);
        }
    }

    @Override
    public Beans beans() {
        return cassandra.beans();
    }

    @Override
    public Cluster cluster() {
        return cassandra.cluster();
    }

    @Override
    public ChangePlan plan() {
        return cassandra.plan();
    }

    @Override
    public void act(Position position) {
        cassandra.act(position);
    }

    @Override
    public void assertSafe(Position position) {
        cassandra.assertSafe(position);
    }

    @Override
    public Optional<Instant> findNextCompletion() {
        return cassandra.findNextCompletion();
    }

    @Override
    public boolean hasStartedWork() {
        return cassandra.hasStartedWork();
    }

    @Override
    public Duration longestSkip() {
        return cassandra.longestSkip();
    }

    @Override
    public Map<String, NodeHealth> listRunningNodes() {
        return cassandra.listRunningNodes();
    }

    @Override
    public List<String> listHangingNodes() {
        return cassandra.listHangingNodes();
    }

    @Override
    public List<Fault> listIndependentFaults() {
        return cassandra.listIndependentFaults();
    }
}

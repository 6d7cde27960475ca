package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.engine.k8ssandra.model.ResourceKind.CASSANDRA_DATACENTER;
import static io.convoy.engine.k8ssandra.model.ResourceKind.CASSANDRA_TASK;
import static io.convoy.engine.k8ssandra.model.ResourceKind.K8SSANDRA_CLUSTER;
import static io.convoy.engine.k8ssandra.model.ResourceKind.MEDUSA_BACKUP;
import static io.convoy.engine.k8ssandra.model.ResourceKind.MEDUSA_BACKUP_SCHEDULE;
import static io.convoy.engine.k8ssandra.model.ResourceKind.POD;
import static io.convoy.engine.k8ssandra.model.ResourceKind.SECRET;
import static io.convoy.engine.k8ssandra.model.ResourceKind.VOLUME_CLAIM;

import io.convoy.engine.cassandra.simulation.HostedNode;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.FieldManagers;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.plan.model.KubernetesStep;
import io.convoy.migration.plan.model.Replication;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Exemption;
import io.convoy.simulation.search.Invariant;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the resources of both sides. The ring's own invariants judge the rows, including the roles and Reaper's. */
final class KubernetesInvariants {
    /** The volume claim of another cluster, whose datacenter has the same name. */
    static final String NEIGHBOURS_CLAIM = "server-data-neighbour";

    /** The simulated server checks its leases every five minutes. */
    private static final Duration TIME_TO_RESUME = Duration.ofMinutes(11);

    /** Whether {@code keepOldData} applies, and no person has released the data. */
    boolean mustKeepOldData;

    private final Site oldSite;
    private final Site newSite;
    private final List<StatefulPod> oldPods;

    /** The secrets that the owners of machines have created before the move. */
    private final List<Resource> ownersSecrets;

    /** The planes whose cass-operator may run, because the run was held up at the end of its last pause. */
    private final Set<KubernetesCluster> releasedPlanes = new HashSet<>();

    private final Map<KubernetesCluster, Instant> neglectedSince = new HashMap<>();
    private int checkedChanges;

    KubernetesInvariants(Site oldSite, Site newSite, boolean keepsOldData) {
        this.oldSite = oldSite;
        this.newSite = newSite;
        this.mustKeepOldData = keepsOldData;
        this.ownersSecrets = newSite.list(SECRET);
        this.oldPods = oldSite.listPods().toList();
        for (Site site : List.of(oldSite, newSite)) {
            site.planes.forEach(plane -> plane.api.apply(
                    VOLUME_CLAIM,
                    NEIGHBOURS_CLAIM,
                    Map.of("metadata", Manifests.buildMemberMetadata("neighbour", site.name + "1", "r1"))));
        }
    }

    void check(SimulatedConvoy convoy) {
        RunState state = convoy.state();
        if (!state.isFinal()) {
            oldSite.planes.forEach(plane -> checkSharedOperator(plane, convoy));
            checkDepartedNodes();
            protect(
                    newSite.listPods().noneMatch(pod -> pod.hasOwnRing)
                            || convoy.position()
                                    .completedSteps(KubernetesStep.ApplyCluster.class)
                                    .findAny()
                                    .isEmpty(),
                    "separate-ring",
                    "the run continues although new pods have a ring of their own");
        }
        if (checkedChanges != oldSite.changes + newSite.changes) {
            checkedChanges = oldSite.changes + newSite.changes;
            checkVolumes();
            checkLogins();
            if (!state.isFinal()) {
                checkPauses();
            }
        }
    }

    private void checkVolumes() {
        for (Site site : List.of(oldSite, newSite)) {
            site.listPods()
                    .filter(pod -> !pod.isWanted || !pod.hasClaim())
                    .forEach(pod -> protect(
                            pod.node.filter(HostedNode::hasUserReplicas).isEmpty(),
                            "replica-deleted",
                            pod.name + " still has replicas"));
            site.planes.forEach(plane -> protect(
                    plane.api.find(VOLUME_CLAIM, NEIGHBOURS_CLAIM).isPresent(),
                    "foreign-claim-deleted",
                    "in " + plane.api.context));
        }
        for (StatefulPod pod : oldPods) {
            protect(!mustKeepOldData || pod.hasClaim(), "old-data-not-kept", pod.claim + " is deleted");
            protect(
                    pod.isWanted || pod.node.filter(HostedNode::isMember).isEmpty(),
                    "member-deleted",
                    pod.name + " is still in the ring");
        }
    }

    /** Both sides share the roles, whose passwords the new cass-operator will set from its own secrets. */
    private void checkLogins() {
        if (isFromMachines()) {
            protect(
                    newSite.list(SECRET).equals(ownersSecrets),
                    "login-changed",
                    "the secrets are not those of the owners");
            return;
        }
        for (Resource secret : newSite.list(SECRET)) {
            protect(
                    secret.valueAt("data")
                            .equals(oldSite.controlPlane
                                    .api
                                    .find(SECRET, secret.name())
                                    .flatMap(old -> old.valueAt("data"))),
                    "login-changed",
                    secret.name() + " differs between the sides");
        }
    }

    private boolean isFromMachines() {
        return oldPods.isEmpty();
    }

    private void checkPauses() {
        OperatorDeployment operator = oldSite.controlPlane.k8ssandraOperator;
        protect(
                !operator.isReconciling()
                        || !oldSite.hasLiveCluster()
                        || !newSite.hasLiveCluster()
                        || oldPods.stream().noneMatch(StatefulPod::isReady)
                        || Exemption.RESUMED_OPERATOR.applyIf(operator.wasResumedByOwner),
                "competing-operators",
                "both k8ssandra-operators manage the ring");
        for (KubernetesCluster plane : oldSite.planes) {
            protect(
                    (plane.k8ssandraOperator.hasPods() && plane.cassOperator.hasPods())
                            || plane.pods.isEmpty()
                            || plane.pods.stream().anyMatch(this::isBeingRetired),
                    "pods-not-replaced",
                    "an operator of " + plane.api.context
                            + " is scaled to zero before any of its datacenters is retired");
        }
    }

    private boolean isBeingRetired(StatefulPod pod) {
        return Objects.requireNonNull(oldSite.ring.listKeyspaces().get("data1")).replicasIn(pod.datacenter) == 0;
    }

    /** A restored run may have no record of its pause, and then asks the owners to end it. */
    private void checkSharedOperator(KubernetesCluster plane, SimulatedConvoy convoy) {
        if (!plane.cassOperator.isPaused()) {
            neglectedSince.remove(plane);
            return;
        }
        RunService runs = convoy.get(RunService.class);
        Run run = runs.find(convoy.id()).orElseThrow();
        boolean isRestored =
                RestoredRecord.awaitsComparison(convoy.get(NoteStore.class).open(run.id()));
        boolean isResting = !run.state().isDriven()
                || !run.conditions().listFrom(RunConditions.Source.ADMISSION).isEmpty()
                || runs.findRequest(run).isPresent();
        if (isResting || isRestored || !run.conditions().list().isEmpty()) {
            releasedPlanes.add(plane);
        } else if (!plane.cassOperator.hasPods()) {
            releasedPlanes.remove(plane);
        }
        if (isResting
                && !isRestored
                && convoy.isUp()
                && convoy.get(ConvoyLink.class).isOpen()
                && plane.api.outage.isOver()) {
            Instant since = neglectedSince.computeIfAbsent(plane, key -> VirtualTime.now());
            protect(
                    VirtualTime.since(since).compareTo(TIME_TO_RESUME) < 0,
                    "shared-operator-off",
                    "cass-operator stays paused while the run rests: "
                            + run.state().reason());
        } else {
            neglectedSince.remove(plane);
        }
    }

    private void checkDepartedNodes() {
        for (KubernetesCluster plane : oldSite.planes) {
            for (StatefulPod pod : plane.pods) {
                if (pod.node.filter(node -> node.isUp() && !node.isMember()).isPresent()
                        && plane.cassOperator.isRunning()) {
                    protect(
                            plane.api
                                            .find(CASSANDRA_DATACENTER, pod.datacenter)
                                            .map(Resource::isBeingDeleted)
                                            .orElse(true)
                                    || Exemption.RESUMED_OPERATOR.applyIf(
                                            plane.cassOperator.wasResumedByOwner || releasedPlanes.contains(plane)),
                            "departed-node-managed",
                            "cass-operator would restart " + pod.name);
                }
            }
        }
    }

    void checkOperatorsResumed() {
        oldSite.listOperators()
                .forEach(operator -> protect(!operator.isPaused(), "lease-left", operator.name + " is still paused"));
    }

    void checkRolledBack() {
        checkGone(newSite, K8SSANDRA_CLUSTER, CASSANDRA_DATACENTER, CASSANDRA_TASK, POD, VOLUME_CLAIM);
        if (isFromMachines()) {
            oldSite.ring
                    .listKeyspaces()
                    .forEach((keyspace, replication) -> finish(
                            replication.factors().keySet().stream().noneMatch(name -> name.startsWith(newSite.name)),
                            keyspace + " is replicated as " + replication));
            return;
        }
        checkGone(newSite, SECRET, ResourceKind.CONFIG_MAP);
        oldSite.list(CASSANDRA_DATACENTER)
                .forEach(datacenter -> protect(
                        !new CassandraDatacenter(datacenter).keepsVolumes(),
                        "lease-left",
                        datacenter.name() + " still keeps its volumes"));
        checkManagesRing(oldSite);
    }

    void checkMoved() {
        checkGone(oldSite, K8SSANDRA_CLUSTER, CASSANDRA_DATACENTER, POD);
        checkManagesRing(newSite);
        K8ssandraCluster cluster = newSite.findCluster().orElseThrow();
        finish(
                !cluster.resource().hasValueAt("spec", "cassandra", "additionalSeeds"),
                "the new cluster still has old seeds");
        finish(
                !isFromMachines() || !FieldManagers.of(cluster.resource()).hasConvoy(),
                "Convoy still owns the new cluster's fields");
        if (cluster.hasMedusa()) {
            Stream.of(MEDUSA_BACKUP, MEDUSA_BACKUP_SCHEDULE)
                    .forEach(kind -> finish(
                            newSite.list(kind).size() >= cluster.datacenters().size(),
                            "a new datacenter has no " + kind.kindName()));
        }
    }

    void checkGone(Site site, ResourceKind... kinds) {
        for (ResourceKind kind : kinds) {
            site.list(kind)
                    .forEach(resource -> finish(
                            resource.name().equals(NEIGHBOURS_CLAIM),
                            "the " + site.name + " side still has the " + kind.kindName() + " " + resource.name()));
        }
    }

    private static void checkManagesRing(Site site) {
        finish(site.hasLiveCluster(), "the " + site.name + " K8ssandraCluster is deleted");
        K8ssandraCluster cluster = site.findCluster().orElseThrow();
        finish(
                cluster.error().isEmpty()
                        && cluster.resource()
                                        .intAt("status", "observedGeneration")
                                        .orElse(0)
                                == ApiServer.generationOf(cluster.resource()),
                "the " + site.name + " operator has not reconciled its cluster: "
                        + cluster.error().orElse("no error"));
        finish(
                site.list(CASSANDRA_DATACENTER).stream()
                                .filter(datacenter -> datacenter
                                        .findAnnotation(K8ssandraOperator.SKIP_USERS)
                                        .isEmpty())
                                .count()
                        == 1,
                "not exactly one datacenter manages the roles");
        for (int number = 1; number < site.planes.size(); number++) {
            finish(
                    site.planes.get(number).api.list(CASSANDRA_DATACENTER).stream()
                            .map(Resource::name)
                            .toList()
                            .equals(List.of(site.name + number)),
                    site.name + number + " is not alone in its data plane");
        }
        Replication expected = Replication.perDatacenter(
                cluster.datacenters().stream().collect(Collectors.toMap(K8ssandraDatacenter::cassandraName, any -> 3)));
        site.ring
                .listKeyspaces()
                .forEach((keyspace, replication) ->
                        finish(replication.equals(expected), keyspace + " is replicated as " + replication));
    }

    private static void protect(boolean holds, String symptom, String detail) {
        if (!holds) {
            throw Invariant.PROTECTION.violated(symptom, detail);
        }
    }

    private static void finish(boolean holds, String detail) {
        if (!holds) {
            throw Invariant.LIVENESS.violated("unfinished", detail);
        }
    }
}

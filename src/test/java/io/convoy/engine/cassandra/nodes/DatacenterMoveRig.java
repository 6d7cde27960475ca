package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.connection.RebuildTableFixture;
import io.convoy.engine.cassandra.leases.InMemoryLeases;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.probe.ExpectedChangesPlan;
import io.convoy.engine.cassandra.rebuild.RebuildHandler;
import io.convoy.engine.cassandra.rebuild.RebuildSettings;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.RetirementScenario;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that the scenarios of {@link DatacenterMoveIT} share: the lab's source and a new datacenter. All new nodes
 * are in the rack of the source's third node, so that Cassandra chooses that node as the nearest source for each of them.
 */
final class DatacenterMoveRig implements AutoCloseable {

    static final String OLD = "dc_old";
    static final String NEW = "dc_moved";
    static final String RACK = "r3";

    private static final int MAX_REBUILDS = 5;

    private final InMemoryLeases leases = new InMemoryLeases();
    private final LabCluster source = TestLab.source();
    private final CassandraRig rig = new CassandraRig(TestLab.CLUSTER, source.addresses());
    private final RebuildTableFixture tables = new RebuildTableFixture(rig, source);
    private LabCluster target =
            TestLab.lab().defineCassandraCluster(TestLab.CLUSTER, TestLab.ordersInOneRack(NEW, RACK));
    private @Nullable ExpectedChangesPlan expectedChanges;

    CassandraRig rig() {
        return rig;
    }

    LabCluster source() {
        return source;
    }

    LabCluster target() {
        return target;
    }

    List<String> oldAddresses() {
        return source.addresses();
    }

    List<String> newAddresses() {
        return target.addresses();
    }

    RebuildTableFixture tables() {
        return tables;
    }

    InMemoryLeases leases() {
        return leases;
    }

    /** Starts the new nodes that are not running, with the settings of these orders. */
    void startTarget(List<NodeOrder> orders) {
        target = TestLab.lab().defineCassandraCluster(TestLab.CLUSTER, orders);
        target.start();
    }

    /** Records the cluster's current state and the steps that will change it, for {@link #findDrift}. */
    void expectChanges(List<Step> steps) {
        expectedChanges = ExpectedChangesPlan.of(rig, steps);
    }

    List<Difference> findDrift() {
        return Objects.requireNonNull(expectedChanges).findDrift();
    }

    void changeSchema(String statement) {
        rig.clusterConnections().connectToAnyNode().executeSchemaChange(statement);
    }

    void replicate(String keyspace, Map<String, Integer> factors) {
        rig.completeStep(
                new SetReplicationHandler(rig.connections()),
                new SetReplication(keyspace, Replication.perDatacenter(factors)));
    }

    /** Limits what each running source node streams. A value of 0 removes the limit. */
    void throttleStreams(int mebibytesPerSecond) {
        List<String> senders = source.nodes().stream()
                .filter(LabNode::isRunning)
                .map(LabNode::address)
                .toList();
        TestJmx.throttleStreams(senders, mebibytesPerSecond);
    }

    /**
     * Starts a throttled rebuild, and polls it until the condition holds. A busy machine can miss the streams, so a
     * rebuild that ends first is started again.
     */
    void catchRebuild(RebuildHandler handler, String keyspace, int mebibytesPerSecond, Predicate<Outcome> condition) {
        for (int attempt = 0; attempt < MAX_REBUILDS; attempt++) {
            throttleStreams(mebibytesPerSecond);
            Outcome outcome = rig.pollUntil(
                    handler,
                    rebuildStep(keyspace),
                    current -> current instanceof Outcome.Done || condition.test(current));
            if (!(outcome instanceof Outcome.Done)) {
                return;
            }
        }
        throw new AssertionError("Every rebuild of " + keyspace + " ended before it was seen streaming");
    }

    RebuildHandler createRebuildHandler() {
        return createRebuildHandler(rig);
    }

    RebuildHandler createRebuildHandler(CassandraRig instance) {
        return new RebuildHandler(
                instance.connections(),
                RebuildSettings.DEFAULT,
                new RebuildStreamThrottle(leases, instance.connections()),
                new WithdrawnReplicas(leases),
                anyRun -> false);
    }

    RingMembership createRingMembership(RetirementScenario scenario) {
        return new RingMembership(new LiveRingAccess(rig.connections()), scenario.resolver());
    }

    static RebuildDatacenter rebuildStep(String keyspace) {
        return new RebuildDatacenter(NEW, OLD, List.of(keyspace), 2);
    }

    static boolean hasStopped(Outcome outcome) {
        return !(outcome instanceof Outcome.Waiting);
    }

    static boolean isStreamingTo(Outcome outcome, String address) {
        return progressOf(outcome).parts().stream()
                .anyMatch(part -> part.name().equals(address) && part.detail().contains("streams"));
    }

    static String describeProgress(Outcome outcome) {
        Progress progress = progressOf(outcome);
        return progress.detail() + progress.parts();
    }

    private static Progress progressOf(Outcome outcome) {
        return outcome instanceof Outcome.Waiting waiting ? waiting.progress() : Progress.unmeasured("" + outcome);
    }

    /** Deletes the new nodes, and leaves the shared source as it was. */
    @Override
    public void close() {
        tables.dropKeyspaces();
        tables.setHintedHandoff(true);
        rig.close();
        target.nodes().forEach(LabNode::retire);
    }
}

package io.convoy.engine.cassandra.simulation;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.simulation.Beans;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Fault;
import io.convoy.simulation.search.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The world in which the simulator searches moves to a new datacenter. */
final class FaultyCassandraWorld extends BusyCassandraWorld implements World {

    private static final Duration WRITE_INTERVAL = Duration.ofMinutes(3);
    private static final Duration COMPACTION_INTERVAL = Duration.ofMinutes(20);

    FaultyCassandraWorld(
            ClusterShape shape, Cluster cluster, InitialData data, long seed, Consumer<HostedRing> platform) {
        super(shape, cluster, data, seed, platform);
    }

    @Override
    public Beans beans() {
        return beans;
    }

    @Override
    public void begin(SimulatedConvoy convoy) {
        job.begin(convoy::isUp);
        simulated.clients.keepWriting(WRITE_INTERVAL);
        VirtualTime.every(COMPACTION_INTERVAL, () -> simulated.rows.compact(life.pick(simulated.ring.members)));
    }

    @Override
    public List<List<Fault>> listFaults(SimulatedConvoy convoy) {
        List<Fault> schema = new ArrayList<>(new SchemaFaults(simulated).list());
        schema.add(Fault.of("ask-for-permit", chosen -> job.runOnce()));
        return List.of(new MachineFaults(simulated, new CassandraOperator(simulated, convoy)).list(), schema);
    }

    @Override
    public int weigh(Step step) {
        if (step instanceof CassandraStep.RebuildDatacenter) {
            return 20;
        }
        return step.waitsForOperator() ? 12 : step instanceof CassandraStep.VerifyDatacenter ? 6 : 1;
    }

    @Override
    public boolean followRemedy(String message, SimulatedConvoy convoy) {
        return new CassandraOperator(simulated, convoy).followRemedy(message);
    }

    @Override
    public void checkInvariants(boolean isConvoyUp) {
        checkDataAndNodes();
        clusterInvariants.checkFreeze(isConvoyUp);
    }

    @Override
    public void checkEnd(RunState end) {
        clusterInvariants.checkEnd(end);
    }

    @Override
    public Duration longestSkip() {
        return Duration.ofMinutes(15);
    }
}

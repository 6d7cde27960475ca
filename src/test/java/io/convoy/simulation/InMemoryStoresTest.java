package io.convoy.simulation;

import com.google.common.base.Suppliers;
import io.convoy.TestClusters;
import io.convoy.common.base.ClusterName;
import io.convoy.engine.cassandra.leases.InMemoryLeases;
import io.convoy.engine.cassandra.leases.Leases;
import io.convoy.engine.k8ssandra.operators.InMemoryPauseLedger;
import io.convoy.engine.k8ssandra.operators.PauseLedger;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.partitions.AssignmentDecisions;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.RunRig;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the contract against the stand-ins, wired as in a simulation. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class InMemoryStoresTest implements StoreContract {
    /** JUnit's own instance runs no test, so it needs no beans. */
    private final Supplier<Beans> beans = Suppliers.memoize(InMemoryStoresTest::createBeans);

    private static Beans createBeans() {
        Beans beans = LongMove.createBeans();
        beans.putStore(Leases.class, new InMemoryLeases());

        beans.putStore(PauseLedger.class, new InMemoryPauseLedger());
        beans.putStore(AssignmentDecisions.class, new KafkaRig.InMemoryDecisions());
        return beans;
    }

    @Override
    public <T> T store(Class<T> type) {
        return beans.get().get(type);
    }

    @Override
    public void watchRun() {}

    @Override
    public ClusterName importCluster() {
        Cluster cluster = TestClusters.withTargetDatacenter("orders");
        store(InMemoryProgram.class)
                .admit(new LongMoveTest.EmptyWorld(cluster, RunRig.plan(cluster.name(), List.of())), LongMove.ALWAYS);
        return cluster.name();
    }
}
